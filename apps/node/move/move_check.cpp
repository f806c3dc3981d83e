#include "apps/node/move/move_check.hpp"

#include "apps/node/move/v3_folder.hpp"
#include "apps/node/start/store_fault.hpp"
#include "messages/basics/try.hpp"
#include "messages/log/state/duplicate_window.hpp"
#include "storage/offline/offline_store.hpp"
#include "storage/plain_file.hpp"
#include "storage/schema/schema.hpp"
#include "storage/start/data_folder.hpp"

#include <spdlog/spdlog.h>

#include <array>
#include <cstdio>

namespace jindou::app {

namespace {

/// v2 also writes when it is idle and when it stops, so its files cannot show
/// whether it had clients. Stopping it after a move takes less than this.
constexpr std::int64_t late_write_ms = 60'000;

constexpr auto steps_of_move
  = "To move the data: (1) Start v2. (2) Start this node with "
    "node.receive-move=true (JINDOU_NODE_RECEIVE_MOVE=true), so that it "
    "accepts no clients. (3) Run `jindou-move --from http://V2:5001 --to "
    "http://JINDOU:5001`. (4) Stop the clients and back ends of v2, and run "
    "that command again with --final. (5) Stop v2, and start this node without "
    "node.receive-move. If other members of this cluster have the complete "
    "move, do step 2, wait until /readyz says move-complete, and do step 5. To "
    "serve without the data of v2, do step 2, call POST /import/complete with "
    "the body {}, and do step 5.";

std::string subfolder_advice(const std::string& dir) {
  return "node.data-dir: " + dir
         + " is a folder of WuKongIM v2. Use a subfolder named jindou in v2's "
           "rootDir, so that the files of the two servers stay apart.";
}

std::string rejection_of(move_verdict why, const std::string& dir,
                         const v2_files& v2) {
  std::string text = "node.data-dir: ";
  if (why == move_verdict::needs_subfolder)
    text = subfolder_advice(dir);
  else if (why == move_verdict::unfinished)
    text += "the last run of jindou-move into " + dir
            + " did not end with a successful --final, so the store lacks "
              "data of WuKongIM v2 in "
            + v2.folder + ".";
  else if (why == move_verdict::v2_started_again)
    text += "WuKongIM v2 was started in " + v2.folder
            + " after the move was complete, so it may have data that " + dir
            + " lacks. If jindou has stored messages of its own since the "
              "move, rename that directory and move into an empty one.";
  else
    text += v2.folder
            + " holds the data of WuKongIM v2, and no move to jindou is "
              "complete in "
            + dir + ". Clients would not find their messages.";
  return text + " " + steps_of_move;
}

std::string move_note_path(const std::string& dir) {
  return dir + "/beside-v2";
}

std::string read_move_note(const std::string& dir) {
  auto file = storage::plain_file::open(move_note_path(dir),
                                        storage::plain_file::mode::read);
  if (!file)
    return {};
  std::array<std::byte, 256> bytes{}; // A file name is shorter.
  auto size = file->read(bytes);
  return std::string{as_text(byte_span{bytes}.first(size ? *size : 0))};
}

storage::result<void> write_move_note(const std::string& dir,
                                      const std::string& note) {
  std::remove(move_note_path(dir).c_str());
  TRY(file, storage::plain_file::open(move_note_path(dir),
                                      storage::plain_file::mode::create));
  TRY(file.write(as_bytes(note)));
  TRY(file.sync());
  return storage::sync_folder(dir);
}

/// Reads the store including the log entries after its last state checkpoints,
/// because the node may have been killed just after the move.
storage::result<void> read_move_facts(const configs::options& x,
                                      move_facts& to) {
  const auto& dir = x.node.data_dir;
  if (!storage::data_folder::unlocked(dir).has_store())
    return {};
  // The start reports corruption.
  auto store = storage::offline_store::open(dir, window_of(x), [](auto&) {});
  if (!store)
    return store.error().context.ends_with(" is empty")
             ? storage::result<void>{}
             : store.error();
  TRY(format, storage::schema::check((*store)->db()));
  TRY(has_data, (*store)->has_users_or_channels());
  to.has_released_format = format <= storage::schema::first_level_version;
  to.has_data = has_data;
  auto control = (*store)->replicas().find(0);
  if (control == (*store)->replicas().end())
    return storage::damaged("group 0 is missing");
  TRY(value, control_value(control->second.rows(), actors::move_mark::name));
  to.mark = actors::move_mark::parse(value.value_or(""));
  return {};
}

} // namespace

move_verdict judge_move(const move_facts& x) {
  using actors::move_phase;
  if (x.v2.shares_folder && !x.has_data)
    return move_verdict::needs_subfolder;
  if (x.mark.phase == move_phase::none && x.has_data
      && (x.has_released_format || x.note == move_facts::used_by_release))
    return move_verdict::used_by_release;
  if (x.receives)
    return move_verdict::receives;
  if (x.mark.phase == move_phase::none)
    return move_verdict::not_moved;
  if (x.mark.phase == move_phase::unfinished)
    return move_verdict::unfinished;
  // The name identifies a start of v2 also after a copy has changed the times.
  if (x.v2.started_ms > x.mark.completed_ms && x.v2.last_start != x.note)
    return move_verdict::v2_started_again;
  return move_verdict::moved;
}

move_check::move_check(const configs::options& x)
    : dir_(x.node.data_dir),
      rejection_(rejection_for_v3_data(x)),
      v3_warning_(warning_for_v3_data(x)) {
  auto v2 = find_v2_files(x);
  if (!v2 || !rejection_.empty())
    return;
  move_facts facts{.v2 = *std::move(v2),
                   .receives = x.node.receive_move,
                   .note = read_move_note(dir_)};
  auto read = read_move_facts(x, facts);
  // With an unreadable store, a node that has served here before goes on. Its
  // start reports the corruption, or repairs it from other members.
  if (read)
    conclude(facts);
  else if (facts.note.empty() && !facts.receives)
    rejection_
      = "node.data-dir: cannot check that the data of WuKongIM v2 in "
        + facts.v2.folder + " was moved into " + dir_ + ": "
        + words_of(read.error())
        + ". Restore a backup, or put the data of v2 in another place.";
}

void move_check::conclude(const move_facts& x) {
  auto verdict = judge_move(x);
  if (verdict == move_verdict::used_by_release) {
    note_ = move_facts::used_by_release;
    warning_ = x.v2.folder
               + " holds data of WuKongIM v2. An earlier release has used the "
                 "store, so it is unknown whether that data was moved. If the "
                 "store is complete, call POST /import/complete or remove the "
                 "data of v2";
  } else if (verdict == move_verdict::moved) {
    note_ = x.v2.last_start;
    auto late_ms = x.v2.written_ms - x.mark.completed_ms;
    if (note_ != x.note && late_ms > late_write_ms)
      warning_ = "WuKongIM v2 was still running in " + x.v2.folder + " about "
                 + std::to_string(late_ms / 1'000)
                 + " s after the move was complete. If it had clients in that "
                   "time, their data is missing in jindou";
  } else if (verdict != move_verdict::receives) {
    rejection_ = rejection_of(verdict, dir_, x.v2);
  }
  if (note_ == x.note)
    note_.clear();
}

void move_check::accept() const {
  if (!warning_.empty())
    spdlog::warn("[v2-data-nearby] {}.", warning_);
  if (!v3_warning_.empty())
    spdlog::warn("[v3-data-nearby] {}.", v3_warning_);
  if (note_.empty())
    return;
  if (auto done = write_move_note(dir_, note_); !done)
    spdlog::warn("[v2-note-not-written] cannot record that the node may run "
                 "beside the data of WuKongIM v2: {}. A later start may be "
                 "rejected unless you call POST /import/complete.",
                 words_of(done.error()));
}

std::string restore_rejection(const configs::options& x) {
  auto v2 = find_v2_files(x);
  auto had_store
    = !storage::data_folder::unlocked(x.node.data_dir).sign().empty();
  return v2 && v2->shares_folder && !had_store
           ? subfolder_advice(x.node.data_dir)
           : rejection_for_v3_data(x);
}

} // namespace jindou::app
