#include "actors/chat/files/deletion_pause.hpp"

#include "messages/basics/try.hpp"
#include "messages/catalog/command.hpp"
#include "messages/log/state/content_epoch.hpp"
#include "messages/system/numbers.hpp"

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors {

namespace {

/// Its value is `paused_deletion`, or the content epoch at the last resumption.
/// A restore changes the epoch, and so pauses the deletion.
constexpr std::string_view deletion_switch_name = "file_deletion";
constexpr std::string_view paused_deletion = "paused";

/// Its value is the latest time of a copy that a resumption has covered.
constexpr std::string_view resumed_copy_name = "resumed_copy";

std::string value_named(const control_values& all, std::string_view name) {
  const auto found = all.find(std::string{name});
  return found == all.end() ? "" : found->second;
}

/// True if a rehearsal of a restore can have the files of the running service.
bool has_files_elsewhere(const option_values& x) {
  const auto dir = std::filesystem::path{x.files.dir}.lexically_normal();
  return file_store_of(x.files) == file_store::bucket || dir.is_absolute()
         || (!dir.empty() && *dir.begin() == "..");
}

} // namespace

bool awaits_resume_of_copy(const control_values& values,
                           std::uint64_t copied_ms) {
  const auto text = value_named(values, resumed_copy_name);
  return leading_number<std::uint64_t>(text).value_or(0) < copied_ms;
}

deletion_pause pause_by(const control_values& values,
                        const option_values& config, std::uint64_t copied_ms) {
  const auto stored = value_named(values, deletion_switch_name);
  const auto epoch = value_named(values, content_epoch_name);
  if (stored == paused_deletion)
    return deletion_pause::by_operator;
  const auto is_copy = awaits_resume_of_copy(values, copied_ms);
  if (is_copy && !config.backup.url.empty())
    return deletion_pause::after_restore;
  if (file_store_of(config.files) == file_store::bucket
      && config.files.delete_url.empty())
    return deletion_pause::no_delete_url;
  const auto is_restored = !epoch.empty() && stored != epoch;
  if ((is_restored || is_copy) && has_files_elsewhere(config))
    return deletion_pause::after_restore;
  return config.has_default_delete_url
             && value_named(values, bucket_deletion_name).empty()
           ? deletion_pause::by_operator
           : deletion_pause::none;
}

waiting<result<deletion_pause>> read_deletion_pause(node_call& call,
                                                    shared_options config,
                                                    std::uint64_t copied_ms) {
  const fetch_control query;
  CO_TRY(values, co_await call.read(query));
  co_return pause_by(values, *config, copied_ms);
}

waiting<result<void>> store_deletion_pause(node_call& call, bool pauses,
                                           std::uint64_t now_ms) {
  const fetch_control query;
  CO_TRY(values, co_await call.read(query));
  if (call.stale())
    co_return errc::unavailable;
  std::vector<command::any> all;
  all.emplace_back(
    command::control_put{std::string{deletion_switch_name},
                         pauses ? std::string{paused_deletion}
                                : value_named(values, content_epoch_name)});
  if (!pauses) {
    all.emplace_back(command::control_put{std::string{resumed_copy_name},
                                          std::to_string(now_ms)});
    all.emplace_back(
      command::control_put{std::string{bucket_deletion_name}, "1"});
  }
  co_return first_error(co_await call.propose(data_owner::cluster(), all));
}

} // namespace jindou::actors
