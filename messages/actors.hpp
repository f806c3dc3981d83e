#pragma once

// Every typed actor interface: the map of the system. Messages that hold
// shared blocks, replies or handles of this process are local and travel as
// shared pointers; between nodes only frames of bytes travel.

#include "messages/basics/errc_caf.hpp"
#include "messages/basics/reply.hpp"
#include "messages/basics/type_ids.hpp"
#include "messages/log/store.hpp"
#include "messages/pools/channel.hpp"
#include "messages/pools/history.hpp"
#include "messages/pools/push.hpp"
#include "messages/pools/user.hpp"
#include "messages/pools/views.hpp"
#include "messages/raft/raft_host.hpp"

#include <caf/allowed_unsafe_message_type.hpp>
#include <caf/atom.hpp>
#include <caf/replies_to.hpp>
#include <caf/type_id.hpp>
#include <caf/typed_actor.hpp>

#include <string>
#include <vector>

namespace jindou {

/// Ticks without data. At most 10 characters.
namespace atom {
using idle = caf::atom_constant<caf::atom("idle")>;
using tick = caf::atom_constant<caf::atom("tick")>;
using flush = caf::atom_constant<caf::atom("flush")>;
using status = caf::atom_constant<caf::atom("status")>;
} // namespace atom

/// Anything that can describe itself to the shell.
using status_actor = caf::typed_actor<
  // Says what it is, one "name value" per line.
  caf::replies_to<atom::status>::with<std::string>>;

/// Asks for the view of a user; `device_flag` < 0 asks for no device.
struct fetch_user {
  std::string uid;
  int device_flag = -1;
  reply_ptr<user_view> answer;
  /// Asks for the tokens of all devices, too.
  bool with_tokens = false;
};
using fetch_user_ptr = std::shared_ptr<fetch_user>;

/// Asks for everything a CHANNEL keeps in memory.
struct fetch_channel {
  channel_key channel;
  reply_ptr<channel_view> answer;
  /// False leaves the lists empty: reading a long one takes its time, and all
  /// that is to be applied waits for it.
  bool with_lists = true;
};
using fetch_channel_ptr = std::shared_ptr<fetch_channel>;

/// Asks what the lists of the channel (`owner`, person) say of `sender`.
struct fetch_person {
  std::string owner;
  std::string sender;
  reply_ptr<person_view> answer;
};
using fetch_person_ptr = std::shared_ptr<fetch_person>;

/// Asks where channels end, as many as may be looked up while others wait.
/// Shape: the answers stand in the order of `channels`.
struct fetch_ends {
  std::vector<channel_key> channels;
  reply_ptr<std::vector<channel_end>> answer;
};
using fetch_ends_ptr = std::shared_ptr<fetch_ends>;

/// Asks for a list of a channel, page by page.
/// Shape: the first `limit` behind `after`, in the order of their uids.
struct fetch_members {
  channel_key channel;
  command::list list = command::list::subscriber;
  std::string after;
  std::size_t limit = 0;
  reply_ptr<std::vector<list_member>> answer;
};
using fetch_members_ptr = std::shared_ptr<fetch_members>;

/// Asks for the conversations of a user, page by page.
/// Shape: the first `limit` behind `after`, in the order of their channels.
struct fetch_conversations {
  std::string uid;
  /// One of `command::conversation_kind`.
  std::uint8_t kind = 0;
  channel_key after;
  std::size_t limit = 0;
  reply_ptr<std::vector<conversation_view>> answer;
};
using fetch_conversations_ptr = std::shared_ptr<fetch_conversations>;

/// Asks who of `uids` has no conversation with a channel.
/// Shape: 1 to `limits::uids_per_command_max` uids, all of one group.
struct fetch_unopened {
  channel_key channel;
  std::vector<std::string> uids;
  reply_ptr<std::vector<std::string>> answer;
};
using fetch_unopened_ptr = std::shared_ptr<fetch_unopened>;

struct look_up; // messages/log/look_up.hpp
using look_up_ptr = std::shared_ptr<look_up>;
struct log_page_request;
using log_page_request_ptr = std::shared_ptr<log_page_request>;

using history_request_ptr = std::shared_ptr<history_request>;

/// Rows to be read by position, with what the applier knows of them.
struct read_rows {
  /// 0: nobody knows where the message lies any more.
  std::vector<position> positions;
  std::vector<message_seq> seqs;
  message_seq last_seq = 0;
  message_seq own_seq = 0;
  /// What they are for. Goes back to the APPLIER for as many messages more as
  /// are damaged.
  history_request_ptr request;
  /// `damage_list::removals` when the positions were looked up.
  std::uint64_t removals = 0;
};
using read_rows_ptr = std::shared_ptr<read_rows>;

/// Looks for the last message of `request->range.own_of` where only the records
/// say who sent them.
struct search_own {
  /// Of consecutive messages, the first one being `first`.
  std::vector<position> positions;
  message_seq first = 1;
  /// The answer; 0 = none of them.
  message_seq found = 0;
  /// What waits for it.
  history_request_ptr request;
};
using search_own_ptr = std::shared_ptr<search_own>;

/// An event that failed twice and was set aside.
struct quarantine_row {
  std::string actor;
  event_type event = event_type::connect;
  std::string reason;
  byte_vector body;
};
using quarantine_row_ptr = std::shared_ptr<const quarantine_row>;

/// One of them as it is kept, without its bytes.
struct quarantined_event {
  std::int64_t no = 0;
  /// Milliseconds since 1970.
  std::int64_t at_ms = 0;
  std::string actor;
  event_type event = event_type::connect;
  std::string reason;
  std::uint64_t body_bytes = 0;
};

/// Asks for what was set aside, or gives up one of it.
struct quarantine_order {
  enum class act { list, drop };

  act what = act::list;
  /// Names one event; 0 lists all of them.
  std::int64_t no = 0;
  /// Those listed or dropped, the newest first.
  reply_ptr<std::vector<quarantined_event>> answer;
};
using quarantine_order_ptr = std::shared_ptr<const quarantine_order>;

using flush_result_ptr = std::shared_ptr<const flush_result>;

namespace storage {
struct cut_work; // what the applier hands the log writer; see storage/
struct read_entries;
} // namespace storage
using read_entries_ptr = std::shared_ptr<const storage::read_entries>;
using cut_work_ptr = std::shared_ptr<const storage::cut_work>;

/// The way into the log of a group, whoever leads it.
using proposal_port = caf::typed_actor<
  // Gives commands their places in the log; answered by `applied_ptr`.
  caf::reacts_to<propose_ptr>>;

/// The way to what a group has applied.
using read_port = caf::typed_actor<
  // Answers reads of the applied state.
  caf::reacts_to<fetch_user_ptr>, caf::reacts_to<fetch_channel_ptr>,
  caf::reacts_to<fetch_person_ptr>, caf::reacts_to<fetch_conversations_ptr>,
  caf::reacts_to<fetch_ends_ptr>, caf::reacts_to<fetch_members_ptr>,
  caf::reacts_to<fetch_unopened_ptr>,
  // Resolves seqs to positions and lets a READER fetch the rows.
  caf::reacts_to<history_request_ptr>>;

/// Carries out what the raft cores of its groups want. Detached.
using raft_host_actor = caf::typed_actor<
  // Hears from the log writer what is durable.
  caf::reacts_to<flush_result_ptr>,
  // Hears from the applier how far it is.
  caf::reacts_to<applied_to>,
  // INTERNAL: works off everything that was queued before this message.
  caf::reacts_to<atom::flush>,
  // INTERNAL: logical time.
  caf::reacts_to<atom::tick>>
  // Conforms to the STATUS protocol and is a `proposal_port`.
  ::extend_with<status_actor>::extend_with<proposal_port>;

/// The share of one raft host in the next flush.
struct log_order {
  raft_host_actor from;
  log_batch batch;
};
using log_order_ptr = std::shared_ptr<const log_order>;

/// The one writer of the store: many entries per fsync. Detached.
using log_writer_actor = caf::typed_actor<
  // Makes entries durable; answered by `flush_result_ptr`.
  caf::reacts_to<log_order_ptr>,
  // Takes a sealed cut or fold step of the applier into the next flush.
  caf::reacts_to<cut_work_ptr>,
  // Keeps an event that failed twice; rides on the next flush.
  caf::reacts_to<quarantine_row_ptr>,
  // Lists or drops such events.
  caf::reacts_to<quarantine_order_ptr>,
  // INTERNAL: flushes what has been collected.
  caf::reacts_to<atom::flush>>
  // Conforms to the STATUS protocol.
  ::extend_with<status_actor>;

/// Applies committed commands in memory, answers reads of the applied state,
/// seals cuts and folds. Detached.
using applier_actor = caf::typed_actor<
  // Applies; answers every origin by `applied_ptr`, the host by `applied_to`.
  caf::reacts_to<apply_order_ptr>,
  // Finds stored messages in the order of the log, by way of a READER.
  caf::reacts_to<log_page_request_ptr>,
  // Hears from the log writer that a cut is durable.
  caf::reacts_to<cut_work_ptr>,
  // Resolves indexes to positions and lets a READER fetch the entries.
  caf::reacts_to<fetch_entries_ptr>,
  // Answers what back ends ask about single messages.
  caf::reacts_to<look_up_ptr>,
  // Hears from a READER what it was to look for.
  caf::reacts_to<search_own_ptr>,
  // INTERNAL: looks which replica is due for a cut or a fold.
  caf::reacts_to<atom::tick>>
  // Conforms to the STATUS protocol and is a `read_port`.
  ::extend_with<status_actor>::extend_with<read_port>;

/// Reads stored rows by position. Detached, a few of them.
using reader_actor = caf::typed_actor<
  // Reads, checks and answers.
  caf::reacts_to<read_rows_ptr>, caf::reacts_to<read_entries_ptr>,
  // Reads the rows and hands them back to the APPLIER.
  caf::reacts_to<log_page_request_ptr>,
  // Looks through records and tells the APPLIER.
  caf::reacts_to<search_own_ptr>>
  // Conforms to the STATUS protocol.
  ::extend_with<status_actor>;

/// Answers to a CHANNEL's and a USER's reads, tagged with what was asked.
struct channel_fetched {
  std::uint64_t version = 0;
  errc error = errc::none;
  std::shared_ptr<const channel_view> view;
  /// Nothing else was asked for.
  bool last_seq_only = false;
};
struct person_fetched {
  std::string sender;
  std::uint64_t version = 0;
  errc error = errc::none;
  person_view view;
};
struct user_fetched {
  std::uint64_t request = 0;
  std::uint64_t version = 0;
  errc error = errc::none;
  std::shared_ptr<const user_view> view;
};

/// All sessions of one uid; its mailbox is the ordered queue of that user.
using user_actor = caf::typed_actor<
  // Connect, OnSend, RecvAck, Sub, ConnClose and SetToken events, and orders
  // to end sessions.
  caf::reacts_to<user_delivery_ptr>,
  // What became of a subscription of one of its sessions.
  caf::reacts_to<subscribed>,
  // INTERNAL: answer to its own `fetch_user`.
  caf::reacts_to<user_fetched>,
  // INTERNAL: looks at deadlines and at RECVs to be pushed again.
  caf::reacts_to<atom::tick>,
  // INTERNAL: asks itself whether it may retire.
  caf::reacts_to<atom::idle>>
  // Conforms to the STATUS and PROPOSER protocols.
  ::extend_with<status_actor>::extend_with<proposer_actor>;

/// The ordered queue of one channel. Lives on each node that needs it.
using channel_actor = caf::typed_actor<
  // Submits, orders, history requests and subscriptions, in one order; news of
  // the applier and pushes of other nodes.
  caf::reacts_to<channel_delivery_ptr>,
  // INTERNAL: answers to its own `fetch_channel` and `fetch_person`.
  caf::reacts_to<channel_fetched>, caf::reacts_to<person_fetched>,
  // INTERNAL: looks at deadlines.
  caf::reacts_to<atom::tick>,
  // INTERNAL: asks itself whether it may retire.
  caf::reacts_to<atom::idle>>
  // Conforms to the STATUS and PROPOSER protocols.
  ::extend_with<status_actor>::extend_with<proposer_actor>;

/// Turns stored messages and a list of uids into frames in outboxes.
using pusher_actor = caf::typed_actor<
  // PushOnline, PushBatch, PushOffline; best effort, answered for counting.
  caf::reacts_to<push_delivery_ptr>>
  // Conforms to the STATUS protocol.
  ::extend_with<status_actor>;

} // namespace jindou

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::user_delivery_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::channel_delivery_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::subscribed)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::push_delivery_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::propose_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::applied_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::apply_order_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::applied_to)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::log_order_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::flush_result_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::cut_work_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::quarantine_row_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::quarantine_order_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::fetch_user_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::fetch_channel_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::fetch_person_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::fetch_conversations_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::fetch_ends_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::fetch_members_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::look_up_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::fetch_unopened_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::log_page_request_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::history_request_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::read_rows_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::fetch_entries_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::read_entries_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::search_own_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::channel_fetched)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::person_fetched)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::user_fetched)
