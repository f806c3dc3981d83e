#include "apps/move/file/file_import.hpp"

#include "apps/exit_code.hpp"
#include "apps/move/file/merge/chat_writer.hpp"
#include "apps/move/file/merge/messages/message_writer.hpp"
#include "apps/move/file/merge/reader_writer.hpp"
#include "apps/move/file/merge/user_writer.hpp"
#include "apps/move/file/stream_format.hpp"

#include <nlohmann/json.hpp>
#include <spdlog/fmt/fmt.h>

#include <chrono>
#include <cstdio>
#include <filesystem>
#include <fstream>

namespace jindou::moving {

namespace {

/// Prints a line at the end of each step, and every two seconds before it.
progress_fun progress_printer(const report& log) {
  using clock = std::chrono::steady_clock;
  return [&log, last = clock::now()](std::string_view step, std::uint64_t done,
                                     std::uint64_t total) mutable {
    if (log.stopped()
        || (done != total && clock::now() - last < std::chrono::seconds{2}))
      return;
    last = clock::now();
    std::fputs(
      fmt::format("{}: {}%\n", step, done >= total ? 100 : done * 100 / total)
        .c_str(),
      stderr);
  };
}

void stage_file(const std::string& path, const import_run& to) {
  std::ifstream file{path, std::ios::binary};
  std::error_code unknown_size;
  const auto size = std::filesystem::file_size(path, unknown_size);
  if (!file)
    return to.log.stop(exit_code::usage, "cannot open " + path);
  auto is_empty = true;
  const auto is_complete
    = read_items(file, to.tally, [&](const json& item, const item_place& at) {
        is_empty = false;
        stage_item(item, at, to.stage, to.tally, to.now);
        if (!unknown_size)
          to.progress("reading", at.offset, size);
      });
  to.progress("reading", 1, 1);
  // After text that is not JSON, every item of the rest would seem to be
  // missing.
  if (is_complete)
    reject_missing_items(to.stage, to.tally);
  if (is_empty && !to.tally.has_bad_items())
    to.tally.reject(1, "the file has no items");
}

void stop_after_error_of(const item_stage& stage, report& log) {
  if (const auto& e = stage.first_error())
    log.stop(
      exit_code::failed,
      "cannot use a temporary file, which needs up to three times the size of "
      "the input. TMPDIR chooses its folder: "
        + e->context);
}

/// A record fits only the store that it was written for. A restore changes the
/// epoch, because the store can then lack what the record has.
void open_record(import_run& run, import_record& record,
                 const std::filesystem::path& folder) {
  const auto state = run.node.ask("/import/state", json::object());
  run.epoch = text_in(state, "content_epoch");
  if (run.epoch.empty())
    return run.log.stop(exit_code::failed,
                        "the node is older than jindou-move. Upgrade it first");
  record.open(
    folder
    / fmt::format("import-{:016x}.record",
                  fact_key({text_in(state, "cluster_id"), run.epoch})));
  run.ledger.flush();
  run.files.read_limits();
}

/// The members come before the messages. So a removed member reads nothing new,
/// and each member sees the history, also with `since-join`.
void write_history(import_run& run, std::vector<chat_plan>& chats) {
  write_users(run);
  write_chats(run, chats);
  write_messages(run, chats);
  write_readers(run, chats);
  finish_chats(run, chats);
}

void print_result(const import_run& run) {
  if (run.log.stopped())
    std::fputs(run.log.text().c_str(), stderr);
  else
    std::fputs(
      (run.tally.table() + run.log.lines_text()
       + (run.node.is_real() ? ""
                             : "The file is valid. Nothing was written.\n"))
        .c_str(),
      stdout);
}

} // namespace

int import_file(const move_options& options) {
  auto sources = file_sources::parse(options.file_hosts, options.file_networks);
  if (!sources) {
    std::fputs((sources.error() + '\n').c_str(), stderr);
    return exit_code::usage;
  }
  report log;
  import_tally tally;
  item_stage stage;
  import_record record;
  import_ledger ledger{record, tally, log};
  node_link node{options, ledger, log};
  file_copier files{*std::move(sources), node, ledger, tally, log};
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  import_run run{
    stage,
    tally,
    log,
    record,
    ledger,
    node,
    files,
    progress_printer(log),
    static_cast<std::uint64_t>(now / std::chrono::milliseconds{1})};
  stage_file(options.from_file, run);
  auto chats = plan_chats(stage, tally);
  stop_after_error_of(stage, log);
  if (!log.stopped() && tally.has_bad_items()) {
    std::fputs((tally.bad_items_text() + "Nothing was written.\n").c_str(),
               stderr);
    return exit_code::failed;
  }
  if (node.is_real())
    open_record(run, record, options.work_dir);
  if (!log.stopped())
    write_history(run, chats);
  stop_after_error_of(stage, log);
  print_result(run);
  return log.exit_code();
}

} // namespace jindou::moving
