#include "apps/node/back_end/jwt_files.hpp"

#include "configs/strict_load.hpp"

#include <utility>

namespace jindou::app {

namespace {

using key_parser
  = result<actors::jwt::key_list, std::string> (*)(std::string_view);

void note_problem(jwt_files& to, const std::string& option,
                  std::string_view text) {
  to.error = {.key = option, .text = option + ": " + std::string{text}};
}

actors::jwt::key_list read_keys(jwt_files& to, const std::string& option,
                                const std::string& path, key_parser parse) {
  if (path.empty())
    return {};
  const auto text = configs::read_file(path);
  auto keys = text ? parse(*text) : text.error().text;
  if (keys)
    return *std::move(keys);
  note_problem(to, option, path + ": " + keys.error());
  return {};
}

} // namespace

jwt_files read_jwt_files(const option_sections::jwt& x) {
  jwt_files res;
  res.secrets = read_keys(res, "jwt.secret-file", x.secret_file,
                          actors::jwt::parse_secrets);
  res.public_keys
    = read_keys(res, "jwt.jwks-file", x.jwks_file, actors::jwt::parse_key_set);
  if (x.jwks_url.empty())
    return res;
  if (auto url = actors::webhooks::parse_url(x.jwks_url))
    res.key_set_url = *std::move(url);
  else
    note_problem(res, "jwt.jwks-url", url.error());
  if (!res.key_set_url || !res.key_set_url->tls)
    return res;
  if (auto trust = actors::load_trust(x.ca_file))
    res.trust = *std::move(trust);
  else
    note_problem(res, "jwt.ca-file", trust.error());
  return res;
}

} // namespace jindou::app
