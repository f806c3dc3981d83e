#pragma once

#include "messages/basics/reply.hpp"
#include "messages/log/commands/command_parts.hpp"
#include "messages/log/entries/store.hpp"
#include "messages/raft/raft.hpp"
#include "messages/raft/write_deadline.hpp"

#include <caf/fwd.hpp>
#include <caf/replies_to.hpp>
#include <caf/typed_actor.hpp>

#include <cstdint>
#include <memory>
#include <vector>

/// What a RAFT HOST, the APPLIER and whoever proposes say to each other.
namespace jindou {

struct applied_batch;
struct member_list;
using applied_ptr = std::shared_ptr<const applied_batch>;

/// Anybody who proposes commands; listed in messages/actors.hpp too.
using proposer_actor = caf::typed_actor<
  // Says what became of a `propose`, exactly once.
  caf::reacts_to<applied_ptr>>;

/// Asks for places in the log of one group, in this order and without foreign
/// entries between them.
/// Shape:  `ends[i]` is the end of record i in `block`; records have zero heads
///         and zero message ids, which the host stamps. Nobody else may touch
///         the block any more.
/// Errors: the answer carries `busy`, `not_leader`, `unavailable`, `disk_full`:
///         never entered the log; `unknown`: outcome not known.
struct propose {
  group_id group = 0;
  std::uint64_t request = 0;
  proposer_actor from;
  mutable_block block;
  std::vector<std::uint32_t> ends;
  /// No record enters a log after this time.
  write_deadline deadline = no_write_deadline;
  /// True if only a new message needs the records. A full disk then rejects
  /// them together with that message.
  bool for_message = false;
};
using propose_ptr = std::shared_ptr<propose>;

/// What the disk of a node has space for.
enum class disk_state : std::uint8_t {
  ample,
  /// Only for commands that are declared as essential.
  low,
  /// Only for the writes that Raft cannot avoid, which use the reserve file.
  exhausted,
};

/// Answers a `propose`: an error for all of it, or what apply said of each
/// command, in order.
struct applied_batch {
  std::uint64_t request = 0;
  errc error = errc::none;
  std::vector<command::applied> results;
  /// When it was committed and durable. Steady clock; 0 = not known.
  std::int64_t committed_us = 0;
  /// The entries as they stand in the log, one for each result.
  std::shared_ptr<const apply_item[]> entries = {};
};

/// Asks the APPLIER to apply committed, durable entries of one group in order.
struct apply_order {
  group_id group = 0;
  raft::log_index first = 0;
  std::vector<apply_item> items;

  /// Whose commands they are; entries that nobody here proposed (the no-op of
  /// a term) belong to no origin.
  struct origin {
    proposer_actor from;
    std::uint64_t request = 0;
    /// First item and number of items.
    std::uint32_t first = 0;
    std::uint32_t count = 0;
    /// A commit may part a proposal: so many of its records came `before` and
    /// are to come `behind`. The last part answers for all; a first one ends
    /// what was gathered of another, which the host has answered then.
    std::uint32_t before = 0;
    std::uint32_t behind = 0;
  };
  std::vector<origin> origins;
};
using apply_order_ptr = std::shared_ptr<const apply_order>;

/// Tells the RAFT HOST how far the APPLIER is.
struct applied_to {
  group_id group = 0;
  raft::log_index index = 0;
  /// The digest of the state at the last multiple of `digest_interval` in this
  /// order; index 0: it had none.
  raft::log_index digest_index = 0;
  std::uint64_t digest = 0;
  /// The last member list that these entries have stored, or null.
  std::shared_ptr<const member_list> members = {};
  /// The highest target level that these entries have stored, or 0.
  feature_level target_level = 0;
};

/// Replicas compare their digests once in so many entries.
constexpr raft::log_index digest_interval = 1'024;

/// Applied entries as the store has them, checked by crc.
struct stored_entries {
  /// Of the entry in front of the first.
  raft::term_t term_before = 0;
  std::vector<raft::entry> entries;
};

/// Asks the APPLIER for entry `first`, and as many more up to `last` as fit
/// into `bytes`.
/// Errors: `corrupt` if `first` is damaged, `not_found` if it is not kept or
///         the log cannot be replayed from there. The peer needs a snapshot.
struct fetch_entries {
  group_id group = 0;
  raft::log_index first = 0, last = 0;
  std::size_t bytes = 0;
  reply_ptr<stored_entries> answer;
};
using fetch_entries_ptr = std::shared_ptr<fetch_entries>;

/// Asks the RAFT HOST to answer when all that is committed now is applied here.
/// Errors: `unavailable` after `limits::request_deadline`.
struct barrier {
  /// Empty: all that have a leader.
  std::vector<group_id> groups;
  /// Waits, too, until no other node can use a view from before.
  bool in_force = false;
  reply_ptr<void> answer;
};
using barrier_ptr = std::shared_ptr<barrier>;

} // namespace jindou
