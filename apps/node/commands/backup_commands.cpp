#include "apps/node/commands/backup_commands.hpp"

#include "actors/basics/http_client/transfer.hpp"
#include "actors/basics/steady_ms.hpp"
#include "apps/node/cluster/member_secrets.hpp"
#include "apps/node/commands/command_output.hpp"
#include "apps/node/start/secret_file.hpp"
#include "apps/node/start/store_fault.hpp"
#include "configs/src/command_line.hpp"
#include "messages/system/numbers.hpp"
#include "messages/wire/json/json_reader.hpp"
#include "messages/wire/json/json_text.hpp"
#include "storage/start/shrink.hpp"

#include <chrono>
#include <cstdio>
#include <filesystem>
#include <map>
#include <thread>

namespace jindou::app {

namespace {

using namespace std::chrono_literals;
namespace outbound = actors::outbound;

constexpr std::int64_t answer_ms_max = 10'000;

/// Why a backup cannot be made, in words.
struct refusal {
  std::string text;
};

result<std::string, refusal> token_of(const configs::options& chosen) {
  if (auto given = given_manager_token(chosen); !given.empty())
    return given;
  auto token = read_secret(manager_token_file(chosen));
  if (!token && !needs_manager_token(chosen))
    return std::string{};
  if (!token)
    return refusal{
      token.error().text
      + ". Pass the configuration of the running node with "
        "--config-file or --http.manager-token-file, and run this "
        "command as a user who can read the token file. If the "
        "node has http.manager-token, set it for this command too"};
  return *token;
}

/// The texts and numbers of a JSON object. What other programs say may be of
/// any type: such members are as good as missing.
class flat_object : wire::json_listener {
public:
  /// False: `json` is no object.
  bool read(std::string_view json) {
    auto value = wire::read_json(json, *this);
    return value.is == wire::json_extent::verdict::good
           && json[value.at - 1] == '}';
  }

  std::string text_of(const char* key,
                      const std::string& otherwise = {}) const {
    auto i = texts_.find(key);
    return i == texts_.end() ? otherwise : i->second;
  }

  std::uint64_t number_of(const char* key) const {
    const auto i = numbers_.find(key);
    return i == numbers_.end()
             ? 0
             : leading_number<std::uint64_t>(i->second).value_or(0);
  }

private:
  using members = std::map<std::string, std::string>;

  bool keep(members& to, std::string_view x) const {
    if (depth_ == 1)
      to[name_] = x;
    return true;
  }

  // clang-format off
  bool null() override { return true; }
  bool truth(bool) override { return true; }
  bool number(std::string_view x) override { return keep(numbers_, x); }
  bool text(std::string_view x) override { return keep(texts_, x); }
  bool name(std::string_view x) override { name_ = x; return true; }
  bool begin_object() override { ++depth_; return true; }
  bool begin_array() override { ++depth_; return true; }
  bool end() override { --depth_; return true; }
  // clang-format on

  members texts_;
  members numbers_;
  std::string name_;
  int depth_ = 0;
};

/// One request to the running node: a POST if it has a body, or else a GET.
result<flat_object, refusal> ask(const configs::options& chosen,
                                 const std::string& token,
                                 std::optional<std::string> body) {
  auto& address = chosen.monitor.addr;
  auto to = outbound::parse_url("http://" + address + "/backup");
  if (!to)
    return refusal{"cannot connect to a node at " + address + ": monitor.addr "
                   + std::string{to.error()}};
  auto got = outbound::fetch(
    {.to = *std::move(to),
     .headers = {"token: " + token, "Content-Type: application/json"},
     .body = std::move(body),
     .deadline_ms = actors::steady_ms() + answer_ms_max});
  auto status = got.status;
  if (status == 0)
    return refusal{"cannot connect to a node at " + address + ": "
                   + got.failure};
  if (status == 401)
    return refusal{"the node does not accept this manager token"};
  if (status == 404)
    return refusal{
      "the server at " + address
      + " cannot make backups. It may be an older version of jindou"};
  flat_object said;
  if (!said.read(got.body))
    return refusal{"the node responded with HTTP status "
                   + std::to_string(status)};
  if (status != 200)
    return refusal{said.text_of("msg", std::to_string(status))};
  return said;
}

/// Returns true if the backup has all files that it should have.
bool report_backup_files(const flat_object& state) {
  const auto partial = state.text_of("partial");
  if (!partial.empty())
    complain("keep your older backups, because this one lacks files: "
             + partial);
  if (const auto n = state.number_of("missing_files"); n != 0)
    complain(std::to_string(n)
             + " files in files.dir are missing or damaged, and were taken "
               "from earlier backups. --restore-files puts them back");
  const auto lost = state.number_of("lost_files");
  if (lost != 0)
    complain("keep your older backups, because this one lacks "
             + std::to_string(lost)
             + " files that are missing or damaged in files.dir. "
               "--check-files lists them");
  return partial.empty() && lost == 0;
}

/// Of one that is done; returns the exit code.
int report_backup(const std::string& dir, std::uint64_t total,
                  const flat_object& state) {
  std::error_code unseen;
  if (!std::filesystem::exists(dir, unseen) && !unseen)
    std::fprintf(stderr,
                 "jindou-node: the node wrote the backup to %s in its own file "
                 "system, but that path does not exist here. A systemd service "
                 "or a container has its own /tmp and other directories.\n",
                 dir.c_str());
  auto content = std::to_string(total) + " bytes";
  if (auto files = state.number_of("files"); files != 0)
    content += " and " + std::to_string(files) + " files";
  std::printf("backup of %s in %s\n", content.c_str(), dir.c_str());
  const auto has_files = report_backup_files(state);
  auto behind = state.text_of("behind");
  if (!behind.empty())
    complain(behind);
  auto damage = state.text_of("damage");
  if (damage.empty())
    return behind.empty() && has_files ? configs::exit_ok
                                       : configs::exit_damaged;
  complain(
    "keep your older backups, because the store that was copied is corrupt: "
    + damage);
  return configs::exit_damaged;
}

/// Waits for the end of a backup.
int follow(const configs::options& chosen, const std::string& token,
           const std::string& dir) {
  progress_line line;
  for (;;) {
    std::this_thread::sleep_for(100ms);
    auto state = ask(chosen, token, std::nullopt);
    if (!state)
      return complain(state.error().text);
    auto at = state->text_of("state");
    auto total = state->number_of("total_bytes");
    auto done = state->number_of("done_bytes");
    if (state->text_of("dir") != dir || at == "none")
      return complain("the node no longer reports this backup. It has "
                      "restarted or has started another backup");
    if (at == "failed") {
      line.end();
      return complain(state->text_of("reason", "the backup failed"));
    }
    line.show(at == "copying" ? "copying" : "checking", done, total);
    if (at != "done")
      continue;
    line.end();
    return report_backup(dir, total, *state);
  }
}

} // namespace

int backup_to(const configs::options& chosen) {
  std::error_code code;
  auto dir = std::filesystem::absolute(chosen.maintenance.backup_to, code)
               .lexically_normal()
               .string();
  if (code)
    return complain(chosen.maintenance.backup_to + ": " + code.message());
  auto body = "{\"dir\":" + wire::json_string(dir) + "}";
  if (flat_object echo; !echo.read(body) || echo.text_of("dir") != dir)
    return complain(
      dir + " is not valid UTF-8, so the path cannot be sent to the node");
  auto token = token_of(chosen);
  if (!token)
    return complain(token.error().text);
  auto begun = ask(chosen, *token, body);
  if (!begun)
    return complain(begun.error().text);
  return follow(chosen, *token, dir);
}

int shrink_store(const configs::options& chosen) {
  auto done = storage::shrink(chosen.node.data_dir);
  if (!done) {
    auto why = store_fault(chosen.node.data_dir, done.error());
    if (done.error().what == storage::fault::full)
      why.text = "the disk has no space for a second copy of the store, which "
                 "--shrink needs. The store is unchanged. The node reuses its "
                 "free pages also without --shrink";
    complain(why.text);
    return why.code;
  }
  std::printf("store shrunk from %llu to %llu bytes\n",
              static_cast<unsigned long long>(done->before),
              static_cast<unsigned long long>(done->after));
  return configs::exit_ok;
}

} // namespace jindou::app
