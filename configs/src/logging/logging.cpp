#include "configs/src/logging/logging.hpp"

#include "configs/src/logging/log_format.hpp"

#include <spdlog/logger.h>
#include <spdlog/sinks/rotating_file_sink.h>
#include <spdlog/sinks/stdout_sinks.h>
#include <spdlog/spdlog.h>

#include <atomic>
#include <memory>
#include <unistd.h>
#include <utility>

namespace jindou::configs {

namespace {

const std::string& level_of(const std::string& room,
                            const option_sections::log& x,
                            const option_sections::log_levels& levels) {
  const std::pair<const char*, const std::string*> own[]{
    {"storage", &levels.storage},
    {"cluster", &levels.cluster},
    {"actors", &levels.actors},
    {"node", &levels.node},
  };
  for (auto& [name, level] : own)
    if (room == name && !level->empty())
      return *level;
  return x.level;
}

/// A rotating file that others may rotate, too.
class file_sink : public spdlog::sinks::sink {
public:
  using file = spdlog::sinks::rotating_file_sink_mt;

  /// spdlog throws if the file cannot be opened.
  result<void, config_error> open(const option_sections::log& x) {
    try {
      auto fresh
        = std::make_shared<file>(x.file, x.file_bytes_max, x.files_max);
      fresh->set_formatter(make_formatter(x.format == "json"));
      file_ = std::move(fresh);
      return {};
    } catch (const spdlog::spdlog_ex& e) {
      return config_error{.key = "log.file",
                          .text = "log.file cannot be written: "
                                  + std::string{e.what()}};
    }
  }

  void log(const spdlog::details::log_msg& x) override {
    file_.load()->log(x);
  }

  void flush() override {
    file_.load()->flush();
  }

  void set_pattern(const std::string& x) override {
    file_.load()->set_pattern(x);
  }

  void set_formatter(std::unique_ptr<spdlog::formatter> x) override {
    file_.load()->set_formatter(std::move(x));
  }

private:
  std::atomic<std::shared_ptr<file>> file_;
};

/// The one of the process, if it writes one.
std::shared_ptr<file_sink>& log_file() {
  static std::shared_ptr<file_sink> x;
  return x;
}

void add_logger(const std::string& room, const std::string& level,
                const std::vector<spdlog::sink_ptr>& sinks) {
  auto logger
    = std::make_shared<spdlog::logger>(room, sinks.begin(), sinks.end());
  logger->set_level(spdlog::level::from_str(level));
  logger->flush_on(spdlog::level::info);
  spdlog::drop(room);
  spdlog::register_logger(logger);
}

} // namespace

const std::vector<std::string>& log_rooms() {
  static const std::vector<std::string> rooms{"storage", "cluster", "actors",
                                              "node"};
  return rooms;
}

result<void, config_error>
start_logging(const option_sections::log& x,
              const option_sections::log_levels& levels) {
  std::vector<spdlog::sink_ptr> sinks{
    std::make_shared<spdlog::sinks::stderr_sink_mt>()};
  sinks.front()->set_formatter(
    make_formatter(x.format == "json", is_journal(STDERR_FILENO)));
  log_file() = nullptr;
  if (!x.file.empty()) {
    auto file = std::make_shared<file_sink>();
    if (auto ok = file->open(x); !ok)
      return ok;
    sinks.push_back(file);
    log_file() = file;
  }
  for (auto& room : log_rooms())
    add_logger(room, level_of(room, x, levels), sinks);
  spdlog::set_default_logger(spdlog::get("node"));
  return {};
}

void change_levels(const option_sections::log& x,
                   const option_sections::log_levels& levels) {
  for (auto& room : log_rooms())
    if (auto logger = spdlog::get(room))
      logger->set_level(spdlog::level::from_str(level_of(room, x, levels)));
}

result<void, config_error> reopen_log(const option_sections::log& x) {
  return log_file() ? log_file()->open(x) : result<void, config_error>{};
}

void stop_logging() {
  spdlog::shutdown();
  log_file() = nullptr;
}

} // namespace jindou::configs
