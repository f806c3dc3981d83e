#pragma once

// Every typed actor interface: the map of the system. Messages that hold
// shared blocks, replies or handles of this process are local and travel as
// shared pointers; between nodes only frames of bytes travel.

#include "messages/basics/errc_caf.hpp"
#include "messages/basics/reply.hpp"
#include "messages/basics/type_ids.hpp"
#include "messages/log/entries/store.hpp"
#include "messages/peers/peer.hpp"
#include "messages/pools/channel.hpp"
#include "messages/pools/history.hpp"
#include "messages/pools/push.hpp"
#include "messages/pools/quarantine.hpp"
#include "messages/pools/reads.hpp"
#include "messages/pools/user.hpp"
#include "messages/pools/views.hpp"
#include "messages/raft/raft_host.hpp"

#include <caf/allowed_unsafe_message_type.hpp>
#include <caf/atom.hpp>
#include <caf/replies_to.hpp>
#include <caf/type_id.hpp>
#include <caf/typed_actor.hpp>

#include <functional>
#include <memory>
#include <string>

namespace jindou {

/// Ticks without data. At most 10 characters.
namespace atom {
using idle = caf::atom_constant<caf::atom("idle")>;
using tick = caf::atom_constant<caf::atom("tick")>;
using flush = caf::atom_constant<caf::atom("flush")>;
using unlocked = caf::atom_constant<caf::atom("unlocked")>;
using drained = caf::atom_constant<caf::atom("drained")>;
using slice = caf::atom_constant<caf::atom("slice")>;
using status = caf::atom_constant<caf::atom("status")>;
} // namespace atom

/// Anything that can describe itself to the shell.
using status_actor = caf::typed_actor<
  // Says what it is, one "name value" per line.
  caf::replies_to<atom::status>::with<std::string>>;

using flush_result_ptr = std::shared_ptr<const flush_result>;

namespace storage {
struct cut_work; // what the applier hands the log writer; see storage/
struct read_entries;
struct read_pages;
struct snapshot_work; // one step of sending or receiving a snapshot
} // namespace storage
using read_entries_ptr = std::shared_ptr<const storage::read_entries>;
using read_pages_ptr = std::shared_ptr<storage::read_pages>;
using snapshot_work_ptr = std::shared_ptr<storage::snapshot_work>;
using cut_work_ptr = std::shared_ptr<const storage::cut_work>;

/// Any actor that proposes commands. `raft_host.hpp` declares the same alias,
/// because a `propose` holds such a handle.
using proposer_actor = caf::typed_actor<
  // Receives the result of a `propose`, exactly once.
  caf::reacts_to<applied_ptr>>;

/// The way into the log of a group, whoever leads it.
using proposal_port = caf::typed_actor<
  // Gives commands their places in the log; answered by `applied_ptr`.
  caf::reacts_to<propose_ptr>>;

/// The way to what a group has applied.
using read_port = caf::typed_actor<
  // Answers reads of the applied state.
  caf::reacts_to<fetch_user_ptr>, caf::reacts_to<fetch_channel_ptr>,
  caf::reacts_to<fetch_person_ptr>, caf::reacts_to<fetch_unopened_ptr>,
  // Resolves seqs to positions and lets a READER fetch the rows.
  caf::reacts_to<history_request_ptr>>;

/// Carries out what the raft cores of its groups want. A service.
using raft_host_actor = caf::typed_actor<
  // Hears from the log writer what is durable.
  caf::reacts_to<flush_result_ptr>,
  // Hears from the applier how far it is.
  caf::reacts_to<applied_to>,
  // Gets the Raft messages, heartbeats and proposals of another node.
  caf::reacts_to<peer::batch>,
  // Learns that the link to another node has changed.
  caf::reacts_to<peer::link_state>,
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

/// The one writer of the store: many entries per fsync. A service.
using log_writer_actor = caf::typed_actor<
  // Makes entries durable; answered by `flush_result_ptr`.
  caf::reacts_to<log_order_ptr>,
  // Takes a sealed cut or fold step of the applier into the next flush.
  caf::reacts_to<cut_work_ptr>,
  // Keeps an event that failed twice; rides on the next flush.
  caf::reacts_to<quarantine_row_ptr>,
  // Lists or drops such events.
  caf::reacts_to<quarantine_order_ptr>,
  // Stores, installs or discards a snapshot from another node.
  caf::reacts_to<snapshot_work_ptr>,
  // INTERNAL: flushes what has been collected.
  caf::reacts_to<atom::flush>>
  // Conforms to the STATUS protocol.
  ::extend_with<status_actor>;

/// Applies committed commands in memory, answers reads of the applied state,
/// seals cuts and folds. A service.
using applier_actor = caf::typed_actor<
  // Applies; answers every origin by `applied_ptr`, the host by `applied_to`.
  caf::reacts_to<apply_order_ptr>,
  // Finds stored messages in the order of the log, by way of a READER.
  caf::reacts_to<log_page_request_ptr>,
  // Hears from the log writer that a cut is durable.
  caf::reacts_to<cut_work_ptr>,
  // Resolves indexes to positions and lets a READER fetch the entries.
  caf::reacts_to<fetch_entries_ptr>,
  // Answers the queries of the node API.
  caf::reacts_to<look_up_ptr>,
  // Hears from a READER what it was to look for.
  caf::reacts_to<search_own_ptr>,
  // Repeats a query after a READER has loaded the pages that it lacked.
  caf::reacts_to<read_pages_ptr>,
  // Switches a group to the replica that the log writer has installed.
  caf::reacts_to<snapshot_work_ptr>,
  // Continues the entries and queries that waited for the lock of a replica.
  caf::reacts_to<atom::unlocked>,
  // Continues the entries that waited for lagging channel actors.
  caf::reacts_to<atom::drained>,
  // INTERNAL: runs the next slice of the waiting queries.
  caf::reacts_to<atom::slice>,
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
  // Loads pages into memory for a query of the APPLIER.
  caf::reacts_to<read_pages_ptr>,
  // Looks through records and tells the APPLIER.
  caf::reacts_to<search_own_ptr>>
  // Conforms to the STATUS protocol.
  ::extend_with<status_actor>;

/// Reads snapshots for other nodes. Detached, on cluster members only.
using snapshot_reader_actor = caf::typed_actor<
  // Reads one chunk, or ends a transfer.
  caf::reacts_to<snapshot_work_ptr>>;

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
  caf::reacts_to<push_delivery_ptr>,
  // INTERNAL: continues a round for watchers after the other pushes.
  caf::reacts_to<atom::slice>>
  // Conforms to the STATUS protocol.
  ::extend_with<status_actor>;

namespace app {
struct proposal_order;  // apps/node/wiring/replica_port.hpp
struct status_question; // apps/node/monitoring/shell_wiring.cpp
} // namespace app
using proposal_order_ptr = std::shared_ptr<app::proposal_order>;
using status_question_ptr = std::shared_ptr<app::status_question>;

/// A function that the inspector runs on its own thread. It cannot be
/// serialized, so no peer can send one.
using task_ptr = std::shared_ptr<const std::function<void()>>;

/// Proposes the commands of the node API that no user or channel has to order.
using http_proposer_actor = caf::typed_actor<
  // Proposes the records and sends the result to the request's `answer`.
  caf::reacts_to<proposal_order_ptr>>
  // Conforms to the PROPOSER protocol.
  ::extend_with<proposer_actor>;

/// Visits all users and channels once a second, so that none needs a timer.
using sweeper_actor = caf::typed_actor<
  // INTERNAL: asks idle actors to retire, and waiting ones to check deadlines.
  caf::reacts_to<atom::tick>>;

namespace actors { // actors/services/supervision/service_messages.hpp
struct service_order;
struct service_request;
struct service_response;
struct service_failure;
} // namespace actors
using service_order_ptr = std::shared_ptr<actors::service_order>;
using service_request_ptr = std::shared_ptr<actors::service_request>;
using service_response_ptr = std::shared_ptr<actors::service_response>;
using service_failure_ptr = std::shared_ptr<actors::service_failure>;

/// A background service, such as retention or the feeds of webhooks.
/// `actors/services/service_table.hpp` declares them all.
using service_actor = caf::typed_actor<
  // Starts, restarts, settles or stops the service.
  caf::reacts_to<service_order_ptr>,
  // A request or an event from another part of the node.
  caf::reacts_to<service_request_ptr>,
  // Resumes the coroutine that waits for this response of the node API.
  caf::reacts_to<service_response_ptr>,
  // INTERNAL: resumes the coroutines whose time has come.
  caf::reacts_to<atom::tick>>;

/// Watches all services of a node.
using supervisor_actor = caf::typed_actor<
  // Logs the failure, and restarts the service after a pause.
  caf::reacts_to<service_failure_ptr>>;

/// Shows that the scheduler still runs actors. The systemd watchdog relies on
/// it.
using probe_actor = caf::typed_actor<
  // Counts the tick.
  caf::reacts_to<atom::tick>>;

/// Serves `jindou-shell`. It runs in an actor system of its own.
using inspector_actor = caf::typed_actor<
  // Runs a command. Request and response are JSON texts, defined in
  // actors/inspection/port/envelope.hpp.
  caf::replies_to<std::string>::with<std::string>>;

/// The inspector as its own process sees it.
using inner_inspector_actor = inspector_actor::extend<
  // INTERNAL: runs a task, such as a response, a timeout or the stop.
  caf::reacts_to<task_ptr>>;

/// Asks an actor for its status on behalf of the inspector. A request from
/// another actor system would make the actor run on that system's threads.
using status_asker_actor = caf::typed_actor<
  // Responds with the actor's status, or with `errc::unknown` after a second.
  caf::reacts_to<status_question_ptr>>;

// These actors are untyped, so they have no interface here:
// - actors/pools/barrier_port.cpp: a `read_port` that waits for a read barrier
//   first.
// - apps/node/cluster/member_presence.cpp: the timer of the presence service.
// - actors/services/supervision/blocking_job.cpp: does one piece of disk work.
// - cluster/link/basp: the broker of the peer transport, and its dialers.

} // namespace jindou

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::user_delivery_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::channel_delivery_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::subscribed)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::push_delivery_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::propose_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::applied_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::apply_order_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::applied_to)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::peer::batch)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::peer::link_state)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::log_order_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::flush_result_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::cut_work_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::snapshot_work_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::quarantine_row_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::quarantine_order_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::fetch_user_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::fetch_channel_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::fetch_person_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::look_up_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::fetch_unopened_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::log_page_request_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::history_request_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::read_rows_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::fetch_entries_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::read_entries_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::read_pages_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::search_own_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::channel_fetched)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::person_fetched)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::user_fetched)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::proposal_order_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::status_question_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::task_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::service_order_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::service_request_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::service_response_ptr)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::service_failure_ptr)
