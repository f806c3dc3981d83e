#pragma once

#include "messages/basics/result.hpp"
#include "messages/limits.hpp"
#include "messages/log/log_time.hpp"
#include "messages/log/store.hpp"
#include "messages/raft/raft.hpp"

#include <array>
#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

/// What the two halves of the store say to each other: rows, faults, and what
/// a start found. No CAF, no SQL.
namespace jindou::storage {

using rep_t = record::rep_t;
using chan_t = std::uint32_t;

/// What went wrong below. `full` is survivable before a commit; every other
/// fault of a write ends the process. `no_memory`, `locked` and `threw` (a
/// handler did) are not the disk's; `gone` says that a store is not where it
/// was, `membership` that it does not fit the list of members.
enum class fault : std::uint8_t {
  none,
  full,
  io,
  sync,
  corrupt,
  readonly,
  locked,
  newer_schema,
  foreign,
  not_found,
  no_memory,
  threw,
  gone,
  membership,
};

std::string_view to_string(fault f);

/// Nothing was written, and the same write may succeed later: the disk is full,
/// or another program writes the store.
constexpr bool passes(fault f) {
  return f == fault::full || f == fault::locked;
}

struct error {
  fault what = fault::none;
  int sqlite_code = 0;
  int os_errno = 0;
  std::string context;
};

/// The disk has answered, but with bytes that SQLite cannot make sense of.
inline bool is_malformed_page(const error& x) {
  constexpr auto sqlite_corrupt = 11;
  return x.sqlite_code == sqlite_corrupt;
}

template <class T>
using result = jindou::result<T, error>;

// -- rows ---------------------------------------------------------------------

enum class table : std::uint8_t {
  log,
  ix,
  head,
  journal,
  dedupe,
  replica,
  cut,
  store_meta,
  channel,
  member,
  msg_event,
  user,
  device,
  conversation,
  control,
  quarantine,
  sender,
  moved,
  expired,
  erasure,
};

/// INTEGER, TEXT or BLOB.
using value = std::variant<std::int64_t, std::string, byte_vector>;

/// A column as the `columns` of a row name it. That list is the only one: the
/// SQL of the table, its migrations, writing and reading are made from it.
struct column {
  std::string_view name;
  /// A number beyond these is damage; one below 0 counts as above everything.
  std::uint64_t least = 0;
  std::uint64_t most = ~std::uint64_t{0};
  /// The store version that added it to its table; older rows say 0 or "".
  std::int64_t since = 1;
};

/// A whole row, columns in the order of the schema; replaces one of that key.
struct row_put {
  table into = table::log;
  std::vector<value> columns;

  friend bool operator==(const row_put&, const row_put&) = default;
};

/// Deletes every row whose primary key starts with these columns.
struct row_drop {
  table from = table::log;
  std::vector<value> key;

  friend bool operator==(const row_drop&, const row_drop&) = default;
};

/// Deletes the rows of an integer key in first...last.
struct row_drop_range {
  table from = table::log;
  std::int64_t first = 0;
  std::int64_t last = 0;

  friend bool operator==(const row_drop_range&, const row_drop_range&)
    = default;
};

/// What a sealed cut or one fold step of one replica writes, never split over
/// two transactions; that the replica is damaged and takes part no more; or a
/// note on a damaged row that costs only itself.
struct state_change {
  enum class kind : std::uint8_t { cut, fold, aside, note };
  state_change::kind what = kind::cut;
  rep_t rep = 0;
  group_id group = 0;
  /// A cut makes the state on disk equal to this index.
  raft::log_index applied = 0;
  /// Executed in this order: drops, ranges, puts.
  std::vector<row_drop> drops;
  std::vector<row_drop_range> ranges;
  std::vector<row_put> puts;
  /// Chosen by the applier, to know its own work again.
  std::uint64_t number = 0;
  /// What it drops is overwritten: messages that must leave the disk.
  bool erases = false;
};

/// An event that failed twice, for the table of this node.
struct event_to_keep {
  std::int64_t at = 0; // milliseconds
  std::string_view actor;
  std::uint16_t event = 0;
  std::string_view reason;
  byte_span body;

  static constexpr auto in = table::quarantine;

  static void columns(auto& x, auto&& f) {
    f({"at"}, x.at);
    f({"actor"}, x.actor);
    f({"event"}, x.event);
    f({"reason"}, x.reason);
    f({"body"}, x.body);
  }
};

// -- keys ---------------------------------------------------------------------

/// Key of `ix` and `expired`: rep 11 bits, chan_no 26, block or node 26.
constexpr std::int64_t ix_key(rep_t rep, chan_t chan, std::uint32_t block) {
  return static_cast<std::int64_t>(rep) << 52
         | static_cast<std::int64_t>(chan) << 26 | block;
}

/// Key of `head`, `channel`, `member` and `msg_event`.
constexpr std::int64_t chan_key(rep_t rep, chan_t chan) {
  return static_cast<std::int64_t>(rep) << 26 | chan;
}

/// Key of `journal` (number of the cut) and `dedupe` (ordinal).
constexpr std::int64_t serial_key(rep_t rep, std::uint64_t serial) {
  return static_cast<std::int64_t>(rep) << 40
         | static_cast<std::int64_t>(serial);
}

constexpr std::uint64_t serial_max = (std::uint64_t{1} << 40) - 1;
constexpr rep_t rep_max = 2'047;
constexpr chan_t chan_max = (1U << 26) - 1;

// -- what a start found -------------------------------------------------------

/// A row that is damaged and costs only itself: a message (`table::log`), or
/// where 64 of them lie (`table::ix`).
struct damaged_row {
  table in = table::log;
  std::int64_t key = 0;
  /// For people: `message 5 of channel 2/g`.
  std::string what;

  friend bool operator==(const damaged_row&, const damaged_row&) = default;
};

/// States of a replica. Written to disk, never renumber.
enum class replica_state : std::uint8_t {
  active = 1,
  installing = 2,
  dropping = 3,
  quarantined = 4,
};

/// Ids: what SQLite can hold.
constexpr std::uint64_t id_max = ~std::uint64_t{0} >> 1;
/// Each start needs a higher term than the last one.
constexpr std::uint64_t term_max = id_max >> 1;
/// Indexes beyond have no key in `ix`.
constexpr std::uint64_t index_max = std::uint64_t{1} << 42;
/// Numbers of cuts and of duplicate records go on from here.
constexpr std::uint64_t ordinal_max = serial_max / 2;

/// A row of `replica`.
struct replica_row {
  rep_t rep = 0;
  group_id group = 0;
  raft::replica_id replica_id = 0;
  replica_state state = replica_state::active;
  raft::hard_state hard_state;
  raft::log_index first_index = 1;
  raft::term_t first_term = 1;
  raft::membership first_members;

  static constexpr auto in = table::replica;

  static void columns(auto& x, auto&& f) {
    f({"rep", 1, rep_max}, x.rep);
    f({"grp", 0, limits::slots}, x.group);
    f({"replica_id", 1, id_max}, x.replica_id);
    f({"state", 1, 4}, x.state);
    f({"term", 1, term_max}, x.hard_state.term);
    f({"vote", 0, id_max}, x.hard_state.vote);
    f({"first_index", 1, index_max}, x.first_index);
    f({"first_term", 1, term_max}, x.first_term);
    f({"first_members"}, x.first_members);
  }

  friend bool operator==(const replica_row&, const replica_row&) = default;
};

/// Values of `cut_row::apply_schema`: whether the log, applied from its first
/// entry, gives the state. Not where options and rules of the time have decided
/// what is a duplicate, nor behind retention: another node begins with a copy.
constexpr std::uint32_t state_by_copy = 1;
constexpr std::uint32_t state_by_log = 2;

/// A row of `cut`.
struct cut_row {
  rep_t rep = 0;
  std::uint64_t cut_no = 0;
  raft::log_index applied = 1;
  raft::term_t applied_term = 1;
  std::uint64_t digest = 0;
  std::uint64_t log_time = 0;
  std::uint32_t apply_schema = state_by_copy;
  std::uint32_t feature_level = 1;
  raft::membership members;
  std::vector<raft::term_run> terms;
  chan_t next_chan = 1;
  /// Ordinals of the oldest and of the next duplicate record.
  std::uint64_t dd_first = 0;
  std::uint64_t dd_next = 0;
  /// Entries up to here may have lost their rows.
  raft::log_index keep_from = 0;
  raft::log_index hook_cursor = 0;
  /// Open block of channel 0; empty = no entry yet.
  byte_vector log_block;
  proposal_marks marks;
  duplicate_window window = duplicate_window::none();
  message_id last_id = 0;
  /// The last entry that has hidden messages.
  raft::log_index hidden_at = 0;

  static constexpr auto in = table::cut;

  static void columns(auto& x, auto&& f) {
    f({"rep"}, x.rep);
    f({"cut_no", 0, ordinal_max}, x.cut_no);
    f({"applied", 1, index_max}, x.applied);
    f({"applied_term", 1, term_max}, x.applied_term);
    f({"digest"}, x.digest);
    f({"log_time", 0, log_time_end}, x.log_time);
    f({"apply_schema", 1, UINT32_MAX}, x.apply_schema);
    f({"feature_level", 0, UINT32_MAX}, x.feature_level);
    f({"members"}, x.members);
    f({"terms"}, x.terms);
    f({"next_chan", 1, chan_max}, x.next_chan);
    f({"dd_first", 0, ordinal_max}, x.dd_first);
    f({"dd_next", x.dd_first, ordinal_max}, x.dd_next);
    f({"keep_from", 0, index_max}, x.keep_from);
    f({"hook_cursor", 0, index_max}, x.hook_cursor);
    f({"log_block"}, x.log_block);
    f({.name = "marks", .since = 5}, x.marks);
    f({"dd_records", 0, duplicate_window::records_end, 5},
      x.window.records_max);
    f({"dd_age", 0, UINT32_MAX, 5}, x.window.age_s_max);
    f({.name = "last_id", .since = 5}, x.last_id);
    f({"hidden_at", 0, index_max, 5}, x.hidden_at);
  }

  friend bool operator==(const cut_row&, const cut_row&) = default;
};

/// An entry above the cut and where it lies.
struct tail_entry {
  raft::entry entry;
  position pos = 0;
  std::uint64_t log_time = 0;
};

/// Everything that `log_store::open` read of one replica.
struct replica_start {
  replica_row row;
  cut_row cut;
  /// Ascending by index, without a gap, the first is `cut.applied` + 1.
  std::vector<tail_entry> tail;
  /// Why the replica takes no part; empty = it does.
  std::string quarantine_reason;
  /// Its group is a guess, the row says another one. Each start finds that
  /// again, and no mark can be written: the index of groups is not the row's.
  bool misnumbered = false;
  /// An earlier version set it aside. This start looks whether that was for a
  /// message alone.
  bool looked_at_again = false;

  bool healthy() const {
    return quarantine_reason.empty() && row.state == replica_state::active;
  }

  raft::log_index last() const {
    return cut.applied + tail.size();
  }

  /// Returns the newest members of cut and tail; a guest has none.
  raft::membership members() const;
};

/// What a start found and how long it took.
struct start_report {
  std::vector<replica_start> replicas;
  bool created = false;
  /// The reserve of disk space exists.
  bool reserved = false;
  std::uint64_t boot_id = 0;
  jindou::node_id node_id = 0;
  std::string cluster_id;
  std::string data_uuid;
  /// Of the directory whose log this one began to follow as a guest; or empty.
  std::string founder_uuid;
  /// Of a restored store: see `store_lineage`; else empty.
  std::string origin_uuid;
  position next_position = 1;
  position clean_pos = 0;
  /// Rows up to here are from before the senders of messages were noted.
  position unnoted_to = 0;
  /// When this store was made from a backup, milliseconds since 1970; 0: never.
  std::uint64_t restored_at = 0;
  /// Rows that were passed over, now or earlier.
  std::vector<damaged_row> damaged;
  /// Steps of the start in order, with the time each one took.
  std::vector<std::pair<std::string, std::chrono::microseconds>> steps;
};

/// Turns what the store knows of a replica into what its raft core needs.
raft::restored restored_of(const replica_start& x);

// -- rows of the tables above -------------------------------------------------

/// Returns the column of an unsigned number: the same bits, since SQLite has no
/// unsigned ones.
constexpr std::int64_t number(std::uint64_t x) {
  return static_cast<std::int64_t>(x);
}

/// Term runs as a blob: version u8, n u32, then per run first u64, term u64.
byte_vector encode(const std::vector<raft::term_run>& x);
jindou::result<std::vector<raft::term_run>> decode_terms(byte_span bytes);

/// Marks as a blob: each one u64, then crc32c u32; nothing if there are none.
byte_vector encode(const proposal_marks& x);
jindou::result<proposal_marks> decode_marks(byte_span bytes);

} // namespace jindou::storage
