#include "apps/move/file/file_import.hpp"

#include "apps/exit_code.hpp"
#include "apps/move/file/history_writer.hpp"
#include "apps/move/file/node_progress.hpp"
#include "apps/move/file/stream_format.hpp"

#include <nlohmann/json.hpp>
#include <spdlog/fmt/fmt.h>

#include <chrono>
#include <cstdio>
#include <deque>
#include <filesystem>
#include <fstream>
#include <future>

namespace jindou::moving {

namespace {

/// Sends requests on `--connections` threads. The first error stops the run.
class node_sink final : public request_sink {
public:
  node_sink(const move_options& options, report& log) : log_(log) {
    while (clients_.size() < options.connections)
      clients_.emplace_back(options.to,
                            std::chrono::seconds{options.patience_s}, log);
  }

  void send(std::vector<node_request> all) override {
    if (all.empty() || log_.stopped())
      return;
    if (running_.size() == clients_.size())
      running_.pop_front();
    auto& client = clients_[sent_++ % clients_.size()];
    running_.push_back(
      std::async(std::launch::async, [this, &client, job = std::move(all)] {
        for (const auto& x : job)
          if (const auto done = client.post_text(x.path, x.body); !done)
            log_.stop(exit_code::failed, done.error().text);
      }));
  }

  void wait() override {
    running_.clear();
  }

private:
  report& log_;
  std::deque<api_client> clients_;
  /// The destructor of each waits for its requests.
  std::deque<std::future<void>> running_;
  std::size_t sent_ = 0;
};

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

void stage_file(const std::string& path, const history_writing& to,
                report& log) {
  std::ifstream file{path, std::ios::binary};
  std::error_code unknown_size;
  const auto size = std::filesystem::file_size(path, unknown_size);
  if (!file)
    return log.stop(exit_code::usage, "cannot open " + path);
  auto is_empty = true;
  const auto is_complete
    = read_items(file, to.tally, [&](const json& item, item_place at) {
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
    log.stop(exit_code::failed,
             "cannot use a temporary file, which needs about twice the size of "
             "the input. TMPDIR chooses its folder: "
               + e->context);
}

} // namespace

int import_file(const move_options& options) {
  report log;
  import_tally tally;
  item_stage stage;
  request_sink discard;
  node_sink node{options, log};
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  const history_writing to{
    stage, options.only_checks ? discard : node, tally, progress_printer(log),
    static_cast<std::uint64_t>(now / std::chrono::milliseconds{1})};
  stage_file(options.from_file, to, log);
  auto chats = plan_chats(stage, tally);
  stop_after_error_of(stage, log);
  if (!options.only_checks && !tally.has_bad_items()) {
    api_client client{options.to, std::chrono::seconds{options.patience_s},
                      log};
    read_node_progress(client, log, stage, chats, tally);
  }
  if (!log.stopped() && tally.has_bad_items()) {
    std::fputs((tally.bad_items_text() + "Nothing was written.\n").c_str(),
               stderr);
    return exit_code::failed;
  }
  if (!log.stopped())
    write_history(to, chats);
  stop_after_error_of(stage, log);
  if (log.stopped())
    std::fputs(log.text().c_str(), stderr);
  else
    std::fputs(
      (tally.table() + log.lines_text()
       + (options.only_checks ? "The file is valid. Nothing was written.\n"
                              : ""))
        .c_str(),
      stdout);
  return log.exit_code();
}

} // namespace jindou::moving
