#include "apps/node/cluster/member_secrets.hpp"

#include "apps/node/back_end/push_wiring.hpp"
#include "configs/src/parsers/address.hpp"
#include "messages/basics/hash.hpp"
#include "messages/basics/secret_text.hpp"

#include <algorithm>
#include <fstream>
#include <iterator>
#include <unistd.h>
#include <utility>

namespace jindou::app {

namespace {

/// The index in a `secret_set` of the only secret that can have several lines.
constexpr std::size_t web_key_place = 5;

std::uint64_t hash_of_secret(const std::string& x) {
  return hash64{}.add(x).value();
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
           {"webhook secret", x.webhook.secret_file},
           {"shell secret", folder + "/moderate.secret"},
           web_key_file(x)}};
}

std::vector<std::string> secret_paths_of(const option_values& x) {
  std::vector res{x.http.manager_token_file, x.gateway.tls_cert_file,
                  x.gateway.tls_key_file,    x.cluster.tls_cert_file,
                  x.cluster.tls_key_file,    x.cluster.tls_ca_file,
                  x.inspection.cert_file,    x.inspection.key_file,
                  x.inspection.ca_file,      x.webhook.ca_file,
                  x.push.apns_key_file,      x.push.apns_sandbox_key_file,
                  x.push.fcm_key_file,       x.push.ca_file};
  std::ranges::transform(secret_files_of(x), std::back_inserter(res),
                         &secret_file::path);
  std::erase(res, "");
  return res;
}

member_secrets::member_secrets(secret_files files, const std::string& data_dir)
    : files_(std::move(files)),
      record_{"record of secrets", data_dir + "/generated-secrets"} {
  std::ifstream in{record_.path};
  in >> due_;
  for (auto& x : hashes_)
    in >> x;
  for (std::size_t i = 0; i < files_.size(); ++i) {
    if (files_[i].path.empty())
      continue;
    if (access(files_[i].path.c_str(), F_OK) != 0) {
      // Write the record first. After a crash, a generated file without a
      // record would count as the operator's.
      auto fresh = i == web_key_place ? random_web_key() : random_secret();
      hashes_[i] = hash_of_secret(fresh);
      if (fresh.empty() || !save() || !write_secret(files_[i], fresh))
        continue;
    }
    if (auto value = read(i))
      values_[i] = *std::move(value);
  }
}

void member_secrets::reload() {
  for (std::size_t i = 1; i < web_key_place; ++i)
    if (auto value = read(i))
      values_[i] = *std::move(value);
}

result<std::string, start_error> member_secrets::read(std::size_t i) const {
  return i == web_key_place ? read_web_key(files_[i]) : read_secret(files_[i]);
}

/// Reads the file again, because the operator can replace it at any time.
bool member_secrets::is_generated(std::size_t i) const {
  auto value = read(i);
  return value && hash_of_secret(*value) == hashes_[i];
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
  static_assert(std::tuple_size_v<secret_files> == 6);
  return generated_among({0, 1, 2, 3, 4, web_key_place});
}

std::string member_secrets::generated_for_back_end() const {
  return generated_among({0, 3, web_key_place});
}

result<void, start_error> member_secrets::save() const {
  std::string text = due_ ? "1" : "0";
  for (auto x : hashes_)
    text += " " + std::to_string(x);
  return write_secret(record_, text);
}

result<void, start_error> member_secrets::mark_due() {
  due_ = true;
  return save();
}

result<void, start_error> member_secrets::replace(const secret_set& from) {
  for (std::size_t i = 0; i < files_.size(); ++i) {
    if (from[i].empty() || !is_generated(i))
      continue;
    if (auto done = write_secret(files_[i], line_for_secret(from[i])); !done)
      return done;
    hashes_[i] = 0;
  }
  return {};
}

void member_secrets::keep() {
  hashes_ = {};
  unlink(record_.path.c_str());
}

} // namespace jindou::app
