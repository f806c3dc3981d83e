#include "storage/offline/export_printer.hpp"

#include "messages/basics/try.hpp"
#include "messages/log/commands/command_parts.hpp"
#include "messages/log/entries/record.hpp"
#include "messages/scheduling/thread_names.hpp"
#include "messages/wire/json/json_text.hpp"
#include "storage/plain_file.hpp"

#include <spdlog/fmt/fmt.h>

#include <cerrno>
#include <cstdio>
#include <functional>
#include <string>
#include <utility>

namespace jindou::storage {

namespace {

/// The size of one batch. Printing it takes several milliseconds, so the cost
/// of starting a thread for each batch is small in comparison.
constexpr std::size_t export_batch_bytes = 4 << 20;
constexpr std::size_t export_write_bytes = 256 << 10;

void append_line(byte_vector& to, const exported_row& x) {
  namespace flags = command::append_flags;
  auto body = *command::decode_append(x.record);
  fmt::format_int id{body.message_id};
  wire::json_writer out{to};
  out.text("channel_id", x.channel_id);
  out.number("channel_type", body.channel_type);
  out.number("message_seq", x.seq);
  out.text("message_idstr", {id.data(), id.size()});
  out.text("client_msg_no", body.client_msg_no);
  out.text("from_uid", body.from_uid);
  out.number("timestamp", record::peek(x.record).time / 1'000);
  out.number("setting", body.setting);
  out.number("red_dot", (body.flags & flags::red_dot) != 0 ? 1 : 0);
  out.number("sync_once", (body.flags & flags::sync_once) != 0 ? 1 : 0);
  out.number("expire", body.expire);
  if (!body.topic.empty())
    out.text("topic", body.topic);
  if (x.version != 0) {
    out.text("version", std::to_string(x.version));
    out.number("updated_at_ms", x.updated);
  }
  out.base64("payload", body.payload);
  out.close();
  to.push_back(std::byte{'\n'});
}

} // namespace

result<void> export_printer::print(const exported_row& x) {
  auto& bytes = filling_.bytes;
  for (auto part : {as_bytes(x.channel_id), x.record})
    bytes.insert(bytes.end(), part.begin(), part.end());
  filling_.items.push_back(
    {x.seq, x.channel_id.size(), x.record.size(), x.version, x.updated});
  return bytes.size() < export_batch_bytes ? result<void>{} : hand_over();
}

result<void> export_printer::finish() {
  TRY(hand_over());
  return printed_.get();
}

result<void> export_printer::hand_over() {
  if (printed_.valid())
    TRY(printed_.get());
  std::swap(filling_, printing_);
  filling_.items.clear();
  filling_.bytes.clear();
  printed_ = std::async(std::launch::async, [this] {
    scheduling::name_this_thread("export-printer");
    return write(printing_);
  });
  return {};
}

result<void> export_printer::write(const batch& all) {
  byte_vector lines;
  byte_span rest{all.bytes};
  for (const auto& x : all.items) {
    append_line(lines, {as_text(rest.first(x.id_bytes)), x.seq,
                        rest.subspan(x.id_bytes, x.record_bytes), x.version,
                        x.updated});
    rest = rest.subspan(x.id_bytes + x.record_bytes);
    if (lines.size() < export_write_bytes && !rest.empty())
      continue;
    if (std::fwrite(lines.data(), lines.size(), 1, stdout) != 1
        || std::fflush(stdout) != 0)
      return system_error(errno, "write the export");
    lines.clear();
  }
  return {};
}

} // namespace jindou::storage
