#include "tests/simulation/nodes/revision_model.hpp"

#include "messages/chat/history/retention.hpp"
#include "storage/state/formats/expired_seqs.hpp"
#include "tests/simulation/report.hpp"

#include <algorithm>
#include <iterator>
#include <optional>

namespace jindou::sim::nodes {

namespace {

constexpr auto revision_rule = "V13: edits and deletions follow the model";

std::string edited_payload(std::uint64_t digest) {
  return "edit " + std::to_string(digest);
}

} // namespace

std::size_t revision_model::version_of(message_seq seq) const {
  return is_revised(seq) ? changes_.at(seq).size() : 0;
}

bool revision_model::is_deleted(message_seq seq) const {
  return is_revised(seq) && changes_.at(seq).back().payload.empty();
}

/// Few request ids and payloads are used, so that retries and conflicts happen.
command::any revision_model::revise(const target& x, std::size_t attempt) {
  auto& chance = time_.chance;
  if (chance.percent(20))
    return command::messages_delete{
      channel_, {{x.seq, x.id, x.entry, attempt, "ann", ""}}};
  auto newest = version_of(x.seq);
  auto version = chance.percent(60) ? newest : chance.between(0, newest);
  command::message_edit res{
    channel_,
    x.seq,
    x.entry,
    attempt,
    version,
    std::to_string((version * 2) + chance.between(0, 1)),
    (version * 2) + chance.between(0, 1),
    {}};
  auto payload = edited_payload(res.payload_digest);
  command::append_message body;
  body.message_id = x.id;
  body.channel_type = channel_.type;
  body.channel_id = channel_.id;
  body.payload = payload;
  command::encode(body, res.message);
  return res;
}

command::log_trim revision_model::trim(log_index applied) const {
  return {std::min(applied - 1, trimmed_ + trimmed_entries_max)};
}

void revision_model::applied(log_index index, const command::message_edit& x,
                             const command::applied& result) {
  if (is_deleted(x.seq))
    return require(result.error == errc::not_found, revision_rule);
  if (auto i = requests_.find({x.seq, x.request_id}); i != requests_.end()) {
    auto is_retry = i->second.digest == x.payload_digest;
    time_.mark("edit retried", is_retry);
    return require(is_retry
                     ? result.duplicate && result.changed == i->second.version
                     : result.error == errc::request_reused,
                   revision_rule);
  }
  if (x.expected_version != version_of(x.seq)) {
    time_.mark("edits conflict");
    return require(result.error == errc::version_conflict, revision_rule);
  }
  time_.mark("edit after a trim", x.entry <= trimmed_);
  changes_[x.seq].push_back({index, edited_payload(x.payload_digest)});
  requests_[{x.seq, x.request_id}] = {x.payload_digest, version_of(x.seq)};
  require(result.error == errc::none && !result.duplicate
            && result.changed == version_of(x.seq),
          revision_rule);
}

void revision_model::applied(log_index index, const command::messages_delete& x,
                             const command::applied& result) {
  auto seq = x.messages.at(0).seq;
  require(result.error == errc::none
            && result.changed == (is_deleted(seq) ? 0U : 1U),
          revision_rule);
  time_.mark("edited message deleted", is_revised(seq) && !is_deleted(seq));
  if (!is_deleted(seq))
    changes_[seq].push_back({index, ""});
}

void revision_model::applied(const command::log_trim& x) {
  trimmed_ = std::max(trimmed_, x.to);
}

storage::result<void> revision_model::read(storage::state& in,
                                           storage::channel& of,
                                           const target& x) const {
  auto row = in.rows().find<storage::revision_row>(of.row.chan_no, x.seq);
  if (!row)
    return row.error();
  auto skipped = storage::expired_seqs{in.rows(), of.row}.contains(x.seq);
  if (!skipped)
    return skipped.error();
  const auto& all = changes_.at(x.seq);
  auto next
    = std::ranges::upper_bound(all, in.mark().applied, {}, &change::index);
  if (next == all.begin()) {
    require(!*row && !*skipped, revision_rule);
    return {};
  }
  const auto& payload = std::prev(next)->payload;
  auto found = *row ? storage::message_of(**row) : std::nullopt;
  require(found && found->version == next - all.begin()
            && found->body.message_id == x.id && found->body.payload == payload
            && found->deleted == payload.empty() && *skipped == found->deleted,
          revision_rule);
  return {};
}

} // namespace jindou::sim::nodes
