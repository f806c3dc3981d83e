#include "storage/snapshots/snapshot_actors.hpp"

#include "messages/scheduling/parallel_parts.hpp"
#include "storage/log.hpp"
#include "storage/snapshots/snapshot_work.hpp"

#include <caf/send.hpp>

#include <utility>

namespace jindou::storage {

namespace {

void serve_snapshot(snapshot_sender& sender, const snapshot_work& x) {
  if (x.what == snapshot_work::step::close)
    return sender.close(x.read.transfer);
  auto chunk = sender.read(x.read);
  if (chunk)
    return x.chunk->answer(*std::move(chunk));
  // The other errors are part of normal operation, and the receiver retries.
  if (auto why = chunk.error().what;
      why != fault::not_found && why != fault::gone && why != fault::locked)
    log().warn("[snapshot-unreadable] cannot read a snapshot of group {} for "
               "another node ({}): {}",
               x.read.group, to_string(why), chunk.error().context);
  x.chunk->answer(snapshot_errc(chunk.error()));
}

template <class Actor>
void post_work(const Actor& to, snapshot_work x) {
  caf::anon_send(to, std::make_shared<snapshot_work>(std::move(x)));
}

} // namespace

snapshot_reader_actor::behavior_type
snapshot_reader(snapshot_reader_actor::pointer,
                std::shared_ptr<snapshot_sender> sender) {
  return {[sender = std::move(sender)](const snapshot_work_ptr& x) {
    serve_snapshot(*sender, *x);
  }};
}

snapshot_port make_snapshot_port(const snapshot_reader_actor& reader,
                                 const log_writer_actor& writer,
                                 const std::vector<applier_actor>& appliers) {
  using step = snapshot_work::step;
  snapshot_port res;
  res.read = [reader](snapshot_read x, reply_ptr<snapshot_chunk> to) {
    post_work(reader, {.what = step::read, .read = x, .chunk = std::move(to)});
  };
  res.close = [reader](std::uint64_t transfer) {
    post_work(reader, {.what = step::close, .read = {transfer}});
  };
  res.write = [writer](snapshot_write x, reply_ptr<void> to) {
    post_work(
      writer,
      {.what = step::write, .write = std::move(x), .written = std::move(to)});
  };
  res.install = [writer, appliers](snapshot_install x,
                                   reply_ptr<raft::restored> to) {
    const auto& applier = appliers[applier_of_group(x.group, appliers.size())];
    post_work(writer, {.what = step::install,
                       .install = std::move(x),
                       .restored = std::move(to),
                       .applier = applier});
  };
  res.discard = [writer](group_id group) {
    post_work(writer, {.what = step::discard, .write = {group}});
  };
  return res;
}

} // namespace jindou::storage
