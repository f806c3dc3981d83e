#include "apps/node/cluster/member_secrets.hpp"

#include "actors/http/webhooks/client/destinations.hpp"
#include "apps/node/back_end/push_wiring.hpp"
#include "configs/src/defaults/public_defaults.hpp"
#include "configs/src/input/strict_load.hpp"
#include "configs/src/parsers/address.hpp"
#include "messages/basics/hash.hpp"
#include "messages/basics/try.hpp"
#include "messages/system/files.hpp"
#include "messages/text/secret_text.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <unistd.h>
#include <utility>

namespace jindou::app {

namespace {

/// Stands in the record for a missing optional file that a join may bring.
constexpr std::uint64_t awaited_secret = 1;

std::uint64_t hash_of_secret(const std::string& x) {
  return hash64{}.add(x).value();
}

/// Returns the path at which `node.public-url` looks for an optional secret.
std::string optional_secret_path(const option_values& x, const char* name) {
  return x.node.public_url.empty() ? "" : x.node.data_dir + '/' + name;
}

secret_file shared_web_key_file(const option_values& x) {
  auto res = web_key_file(x);
  if (res.path.empty())
    res = {res.name, optional_secret_path(x, "web-push.key"), true};
  return res;
}

secret_file shared_jwt_file(const option_values& x) {
  return {"JWT secret",
          uses_jwt(x) ? x.jwt.secret_file
                      : optional_secret_path(x, "jwt.secret"),
          !configs::creates_jwt_secret(x)};
}

/// Returns the whole text, which has several secrets during a rotation.
result<std::string, start_error> read_jwt_text(const secret_file& x) {
  // A pipe can be read only once.
  if (std::error_code code; !std::filesystem::is_regular_file(x.path, code))
    return start_error{.text = x.path + " is not a file"};
  const auto text = configs::read_file(x.path, jwt_secrets_bytes_max);
  if (!text)
    return start_error{.text = text.error().text};
  std::string res{decoded_text(*text)};
  if (res.ends_with('\n'))
    res.pop_back();
  return res;
}

} // namespace

bool needs_manager_token(const option_values& x) {
  auto monitor = configs::parse_address(x.monitor.addr);
  return x.http.manager_token_on || !monitor || !configs::is_loopback(*monitor);
}

std::string given_manager_token(const option_values& x) {
  constexpr auto white_space = " \t\r\n";
  auto res = x.http.manager_token;
  res.erase(res.find_last_not_of(white_space) + 1);
  res.erase(0, res.find_first_not_of(white_space));
  return res;
}

secret_file manager_token_file(const option_values& x) {
  return {"manager token", x.http.manager_token_file.empty()
                             ? x.node.data_dir + "/manager.token"
                             : x.http.manager_token_file};
}

secret_file webhook_secret_file(const option_values& x) {
  auto path = x.webhook.secret_file;
  if (const auto all = actors::webhooks::destinations::of(x);
      path.empty() && all && !all->empty())
    path = x.node.data_dir + "/webhook.secret";
  return {"webhook secret",
          x.webhook.secret_text.empty() ? std::move(path) : ""};
}

secret_files secret_files_of(const option_values& x) {
  auto token = manager_token_file(x);
  if (!needs_manager_token(x) || !given_manager_token(x).empty())
    token.path.clear();
  const auto& folder = x.inspection.secret_dir.empty()
                         ? x.node.data_dir
                         : x.inspection.secret_dir;
  return {{std::move(token),
           {"shell secret", folder + "/look.secret"},
           {"shell secret", folder + "/operate.secret"},
           webhook_secret_file(x),
           {"shell secret", folder + "/moderate.secret"},
           shared_web_key_file(x),
           shared_jwt_file(x)}};
}

std::vector<std::string> secret_paths_of(const option_values& x) {
  std::vector res{x.http.manager_token_file, x.gateway.tls_cert_file,
                  x.gateway.tls_key_file,    x.cluster.tls_cert_file,
                  x.cluster.tls_key_file,    x.cluster.tls_ca_file,
                  x.inspection.cert_file,    x.inspection.key_file,
                  x.inspection.ca_file,      x.webhook.ca_file,
                  x.push.apns_key_file,      x.push.apns_sandbox_key_file,
                  x.push.fcm_key_file,       x.push.ca_file};
  const auto files = secret_files_of(x);
  for (std::size_t i = 0; i < jwt_secrets_place; ++i)
    if (!files[i].is_optional)
      res.push_back(files[i].path);
  std::erase(res, "");
  return res;
}

member_secrets::member_secrets(secret_files files, const std::string& data_dir,
                               bool is_new_store)
    : files_(std::move(files)),
      record_{"record of secrets", data_dir + "/generated-secrets"} {
  std::ifstream in{record_.path};
  auto number = 0;
  in >> number;
  stage_ = static_cast<stage>(std::clamp(number, 0, 2));
  for (auto& x : hashes_)
    in >> x;
  for (std::size_t i = 0; i < files_.size(); ++i) {
    if (files_[i].path.empty())
      continue;
    if (access(files_[i].path.c_str(), F_OK) != 0)
      prepare(i, is_new_store);
    if (auto value = read(i))
      values_[i] = *std::move(value);
  }
}

/// Generates a missing file, or notes that the node waits for it.
void member_secrets::prepare(std::size_t i, bool is_new_store) {
  const auto is_optional = files_[i].is_optional;
  if (is_optional && !is_new_store)
    return;
  if (stage_ == stage::kept)
    stage_ = stage::undecided;
  const auto fresh = i == web_key_place ? random_web_key() : random_secret();
  // Write the record first. After a crash, a generated file without a record
  // would count as the operator's.
  hashes_[i] = is_optional ? awaited_secret : hash_of_secret(fresh);
  if (save() && !is_optional && !fresh.empty())
    static_cast<void>(write_secret(files_[i], fresh));
}

void member_secrets::reload() {
  for (std::size_t i = 1; i < files_.size(); ++i)
    if (auto value = read(i); value && i != web_key_place)
      values_[i] = *std::move(value);
}

result<std::string, start_error> member_secrets::read(std::size_t i) const {
  if (i == jwt_secrets_place)
    return read_jwt_text(files_[i]);
  return i == web_key_place ? read_web_key(files_[i]) : read_secret(files_[i]);
}

/// Reads the file again, because the operator can replace it at any time.
bool member_secrets::is_generated(std::size_t i) const {
  auto value = read(i);
  return value && hash_of_secret(*value) == hashes_[i];
}

bool member_secrets::is_wanted(std::size_t i) const {
  if (hashes_[i] != awaited_secret)
    return is_generated(i);
  return !files_[i].path.empty() && access(files_[i].path.c_str(), F_OK) != 0;
}

bool member_secrets::wants_secrets() const {
  for (std::size_t i = 0; stage_ != stage::kept && i < files_.size(); ++i)
    if (is_wanted(i))
      return true;
  return false;
}

std::vector<std::size_t> member_secrets::awaited() const {
  std::vector<std::size_t> res;
  for (std::size_t i = 0; i < files_.size(); ++i)
    if (hashes_[i] == awaited_secret && is_wanted(i))
      res.push_back(i);
  return res;
}

std::string member_secrets::generated_among(
  std::initializer_list<std::size_t> which) const {
  std::string res;
  for (auto i : which)
    if (is_generated(i))
      res += (res.empty() ? "" : ", ") + files_[i].path;
  return res;
}

std::string member_secrets::generated() const {
  static_assert(std::tuple_size_v<secret_files> == 7);
  return generated_among({0, 1, 2, 4, web_key_place, jwt_secrets_place});
}

std::string member_secrets::generated_for_back_end() const {
  return generated_among({0, web_key_place});
}

result<void, start_error> member_secrets::save() const {
  auto text = std::to_string(static_cast<int>(stage_));
  for (auto x : hashes_)
    text += " " + std::to_string(x);
  return write_secret(record_, text);
}

result<void, start_error> member_secrets::mark_due() {
  stage_ = stage::due;
  return save();
}

result<void, start_error> member_secrets::replace(const secret_set& from) {
  for (std::size_t i = 0; i < files_.size(); ++i) {
    if (from[i].empty() || !is_wanted(i))
      continue;
    const auto text
      = i == jwt_secrets_place ? from[i] : line_for_secret(from[i]);
    TRY(write_secret(files_[i], text));
    hashes_[i] = 0;
    values_[i] = from[i];
  }
  return {};
}

void member_secrets::keep() {
  const auto of_webhook = hashes_[webhook_secret_place];
  hashes_ = {};
  hashes_[webhook_secret_place] = of_webhook;
  stage_ = stage::kept;
  if (wants_webhook_secret())
    static_cast<void>(save()); // After a failure, the next start decides again.
  else
    unlink(record_.path.c_str());
}

void member_secrets::keep_webhook_secret() {
  hashes_[webhook_secret_place] = 0;
  keep();
}

} // namespace jindou::app
