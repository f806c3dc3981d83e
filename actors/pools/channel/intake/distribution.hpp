#pragma once

#include "actors/pools/handler_chain.hpp"
#include "messages/log/commands/command_parts.hpp"
#include "messages/pools/channel.hpp"
#include "messages/pools/push.hpp"
#include "messages/raft/raft_host.hpp"

#include <boost/container/small_vector.hpp>

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors {

class channel_state;
struct channel_services;
struct order_wait;

/// One batch of submits on its way through the Distribute chain, from the
/// permission to the fan-out.
struct distribution {
  /// What a usual batch does not need.
  struct rare_parts {
    /// The records of the messages that are not stored, and their ends.
    mutable_block live = std::make_shared<byte_vector>();
    std::vector<std::uint32_t> live_ends;
    /// The ids that the sender was told while the log was silent.
    std::vector<message_id> told_ids;
    /// The last message that slow mode has counted.
    std::optional<std::size_t> paced;
  };

  /// `key` is that of `owner`, and lives as long.
  distribution(channel_state& owner, const channel_key& key,
               channel_delivery_ptr x);

  /// Creates `rare` if it is null.
  rare_parts& make_rare();

  /// Number of messages, for the metrics.
  std::uint64_t events() const {
    return size;
  }

  submit_batch& batch() {
    return std::get<submit_batch>(from->content);
  }

  /// Says whether anything of it is to be kept. Shape: not answered yet.
  bool has_stored_items();

  /// True if the log does not deliver all of its messages to other nodes.
  /// Shape: not answered yet.
  bool has_relayed_items();

  /// Builds the records: those to be stored at the end of `shared`, where the
  /// host gives them their ids, the others in `rare_parts::live`.
  void build(const channel_services& services, std::uint32_t chan_no,
             std::uint64_t list_version, const mutable_block& shared);

  /// Answers the sender once, with the verdicts as they stand.
  void answer(const channel_services& services);
  void refuse(errc why, const channel_services& services);

  /// Takes what apply said of the proposal into the verdicts.
  void settle(const applied_ptr& x, const channel_services& services);

  /// What is to be pushed, in the order of the sender; null if nothing is.
  std::shared_ptr<push_content> content(std::int64_t now_ms) const;

  /// Bytes of the messages, as they came, for the quarantine.
  byte_vector frames_of_items();

  /// Returns false if `x` is not the response to `contact_request`.
  bool settle_contact(const applied_batch& x);

  // Thousands wait for the log at once, so these fill only five cache lines.
  channel_state* self;
  channel_delivery_ptr from;
  std::size_t at = 0;
  std::size_t size = 0;

  // Kept apart from the batch, which leaves with the answer.
  const channel_key& channel;
  std::string channel_id;
  std::string from_uid;
  connection_id origin = 0;
  std::shared_ptr<const std::vector<std::string>> receivers;

  /// Shared with the batches that are proposed together; `begin` and `ends` are
  /// places in it, `first` is the place of the first record among those
  /// proposed.
  mutable_block block;
  boost::container::small_vector<std::uint32_t, 2> ends;
  std::size_t first = 0;
  /// For each message: stored or live, in the order of the sender.
  boost::container::small_vector<bool, 8> is_stored;
  std::uint32_t begin = 0;

  bool pushed = true;
  /// The result of `has_relayed_items`. Always false on a single node.
  bool relayed = false;
  /// True while it waits for earlier messages of its sender to reach the other
  /// nodes. `wait` is set once these nodes have been asked.
  bool waits_for_order = false;
  /// True once it no longer has to wait for them.
  bool in_order = false;
  /// True if its group has final messages.
  bool is_final = false;
  bool asked_for_conversations = false;
  /// Applied, refused, or nothing to wait for.
  bool done = false;
  /// Its records came as news, and were pushed to the subscribers then.
  bool came_as_news = false;
  /// A handler threw once already.
  bool failed = false;

  /// The result of the proposal that counts a new contact of the sender, and
  /// that proposal.
  std::optional<errc> contact_verdict;
  std::uint64_t contact_request = 0;

  std::shared_ptr<order_wait> wait;
  std::unique_ptr<rare_parts> rare;
  std::uint64_t request = 0;
  std::int64_t since_ms = 0;
  /// The answer of the log, and this batch's share of it; none after an error.
  applied_ptr applied;
  std::span<const command::applied> results;
};

} // namespace jindou::actors
