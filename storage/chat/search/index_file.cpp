#include "storage/chat/search/index_file.hpp"

#include "messages/basics/try.hpp"

#include <utility>

namespace jindou::storage {

namespace {

/// Changed pages stay in memory until the commit.
constexpr std::size_t index_transaction_bytes = 6 << 20;
constexpr std::uint32_t index_wal_pages_max = 4'096;

/// The id of a message is `channel.no << 32 | seq`. The rows of a channel up to
/// its `hidden_to` wait for their deletion. Small pages halve the bytes that
/// the index writes, because most messages change a page of their own.
constexpr auto index_schema = R"(
PRAGMA page_size=4096;
BEGIN;
CREATE TABLE identity(value BLOB);
CREATE TABLE progress(grp INTEGER PRIMARY KEY, rep, messages, entries,
  entry_crc, revisions, sweep_channel, sweep_stream);
CREATE TABLE channel(no INTEGER PRIMARY KEY, grp, chan_no, type, name,
  hidden_to);
CREATE INDEX channel_number ON channel(grp, chan_no);
CREATE INDEX channel_name ON channel(name, type);
CREATE INDEX channel_hidden ON channel(hidden_to) WHERE hidden_to > 0;
CREATE TABLE message(id INTEGER PRIMARY KEY, time, expires, sender, topic, type,
  text);
CREATE INDEX message_expires ON message(expires) WHERE expires > 0;
CREATE TABLE stream(id INTEGER PRIMARY KEY, grp, name, open);
CREATE INDEX stream_name ON stream(name);
CREATE INDEX stream_open ON stream(grp) WHERE open;
)";

} // namespace

index_file::index_file(connection db) : db_(std::move(db)) {
  // nop
}

result<std::unique_ptr<index_file>>
index_file::open(const std::string& path, std::string_view identity) {
  TRY(db, connection::open({.path = path, .create = true, .cache_kib = 4'096}));
  auto res = std::make_unique<index_file>(std::move(db));
  res->prepare(identity);
  res->load_progress();
  if (res->failure_)
    return *res->failure_;
  return res;
}

void index_file::prepare(std::string_view identity) {
  check(db_.run("PRAGMA locking_mode=EXCLUSIVE"));
  auto objects = db_.number("SELECT count(*) FROM sqlite_master");
  if (!objects) {
    check(objects.error());
  } else if (*objects == 0 && check(db_.run(index_schema))) {
    statement put{db_, "INSERT INTO identity VALUES(?)"};
    run(put.bind(as_bytes(identity)));
    commit();
  }
  auto same = false;
  statement found{db_, "SELECT value FROM identity"};
  each(found, [&] { same = as_text(found.blob(0)) == identity; });
  if (!same)
    check(error{fault::foreign, 0, 0,
                "it was made for another store, version or configuration"});
  // A crash may undo the last commits, because the progress is undone too.
  // `connection::overwriting` cannot clear a page that has left the cache.
  if (!failure_ && check(db_.use_wal()))
    check(db_.run("PRAGMA synchronous=NORMAL;PRAGMA cache_spill=OFF"));
}

void index_file::load_progress() {
  statement rows{db_, "SELECT * FROM progress"};
  auto at = [&rows](int column) {
    return static_cast<std::uint64_t>(rows.integer(column));
  };
  each(rows, [&] {
    progress_[static_cast<group_id>(at(0))]
      = {static_cast<std::uint32_t>(at(1)),
         at(2),
         at(3),
         static_cast<std::uint32_t>(at(4)),
         at(5),
         rows.integer(6),
         rows.integer(7)};
  });
  saved_ = progress_;
}

bool index_file::check(const result<void>& x) {
  if (!x && !failure_)
    failure_ = x.error();
  return static_cast<bool>(x);
}

void index_file::run(statement& query) {
  each(query, [] {});
}

void index_file::begin() {
  if (!failure_ && !db_.in_transaction())
    check(db_.run("BEGIN IMMEDIATE"));
}

void index_file::change(std::size_t n,
                        const std::function<void(std::size_t)>& step) {
  for (std::size_t i = 0; i < n && !failure_;) {
    begin();
    check(db_.overwriting([&] {
      while (i < n && changed_bytes_ < index_transaction_bytes)
        step(i++);
      return result<void>{};
    }));
    if (changed_bytes_ >= index_transaction_bytes)
      commit();
  }
}

void index_file::commit() {
  if (progress_ != saved_) {
    begin();
    statement put{db_, "REPLACE INTO progress VALUES(?,?,?,?,?,?,?,?)"};
    for (const auto& [group, x] : progress_)
      run(put.bind(group, x.rep, x.messages, x.entries, x.entry_crc,
                   x.revisions, x.sweep_channel, x.sweep_stream));
    saved_ = progress_;
  }
  changed_bytes_ = 0;
  if (failure_ || !db_.in_transaction() || !check(db_.run("COMMIT")))
    return;
  if (db_.wal_pages() > index_wal_pages_max)
    if (auto done = db_.checkpoint(checkpoint_mode::passive); !done)
      check(done.error());
}

void index_file::erase_removed() {
  commit();
  if (failure_)
    return;
  if (auto done = db_.checkpoint(checkpoint_mode::truncate))
    has_removed_ = !done->emptied;
  else
    check(done.error());
}

} // namespace jindou::storage
