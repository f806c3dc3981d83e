#include "actors/node_api/files/deletion_pause.hpp"

#include "messages/log/commands/command.hpp"
#include "messages/log/state/content_epoch.hpp"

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

deletion_pause pause_by(const control_values& values,
                        const option_values& config) {
  const auto stored = value_named(values, deletion_switch_name);
  const auto epoch = value_named(values, content_epoch_name);
  if (stored == paused_deletion)
    return deletion_pause::by_operator;
  if (file_store_of(config.files) == file_store::bucket
      && config.files.delete_url.empty())
    return deletion_pause::no_delete_url;
  return !epoch.empty() && stored != epoch && has_files_elsewhere(config)
           ? deletion_pause::after_restore
           : deletion_pause::none;
}

waiting<result<deletion_pause>> read_deletion_pause(node_call& call,
                                                    shared_options config) {
  const fetch_control query;
  const auto values = co_await call.read(query);
  if (!values)
    co_return values.error();
  co_return pause_by(*values, *config);
}

waiting<result<void>> store_deletion_pause(node_call& call, bool pauses) {
  const fetch_control query;
  const auto values = co_await call.read(query);
  if (!values || call.stale())
    co_return values ? errc::unavailable : values.error();
  std::vector<command::any> one;
  one.emplace_back(
    command::control_put{std::string{deletion_switch_name},
                         pauses ? std::string{paused_deletion}
                                : value_named(*values, content_epoch_name)});
  co_return first_error(co_await call.propose(data_owner::cluster(), one));
}

} // namespace jindou::actors
