#include "apps/node/back_end/jwt_files.hpp"

#include "configs/src/input/strict_load.hpp"
#include "messages/system/files.hpp"
#include "messages/text/secret_text.hpp"

#include <filesystem>
#include <utility>

namespace jindou::app {

namespace {

void note_problem(jwt_files& to, const std::string& option,
                  std::string_view text) {
  to.error = {.key = option, .text = option + ": " + std::string{text}};
}

void read_jwt_secrets(jwt_files& to, const std::string& path) {
  const auto text = configs::read_file(path);
  auto keys = text ? actors::jwt::parse_secrets(*text) : text.error().text;
  if (keys) {
    to.secrets = *std::move(keys);
    return;
  }
  note_problem(to, "jwt.secret-file", path + ": " + keys.error());
  if (text)
    to.secrets = actors::jwt::remaining_secrets(*text);
}

void read_key_set(jwt_files& to, const std::string& path) {
  const auto text = configs::read_file(path);
  auto keys = text ? actors::jwt::parse_key_file(*text) : text.error().text;
  const auto problem
    = keys ? actors::jwt::problem_of_key_set(*keys) : keys.error();
  if (!problem.empty())
    note_problem(to, "jwt.jwks-file", path + ": " + problem);
  if (keys)
    to.public_keys = *std::move(keys);
}

/// Generated passwords contain these marks too, but no blank before them.
bool has_comment_after_blank(std::string_view secret) {
  for (const auto* mark : {"#", ";", "//", "/*", "--", "<!--", "＃", "；"})
    for (const std::string blank : {" ", "\t"})
      if (secret.find(blank + mark) != std::string_view::npos)
        return true;
  return false;
}

/// True if `secret` has the prefix "literal:" in `text`, the decoded file.
bool is_literal_secret(std::string_view text, std::string_view secret) {
  const auto before = text.substr(0, text.find(secret));
  return before.substr(0, before.find_last_not_of(" \t") + 1)
    .ends_with("literal:");
}

} // namespace

jwt_files read_jwt_files(const option_sections::jwt& x) {
  jwt_files res;
  if (!x.secret_file.empty())
    read_jwt_secrets(res, x.secret_file);
  if (!x.jwks_file.empty())
    read_key_set(res, x.jwks_file);
  if (x.jwks_url.empty())
    return res;
  if (auto url = actors::outbound::parse_url(x.jwks_url))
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

std::vector<std::string> jwt_secret_warnings(const std::string& path) {
  std::vector<std::string> res;
  // A second read of a pipe would wait for a writer.
  if (std::error_code code; !std::filesystem::is_regular_file(path, code))
    return res;
  const auto text = configs::read_file(path);
  if (!text)
    return res;
  const auto decoded = decoded_text(*text);
  for (const auto& line : secret_lines(*text))
    if (line.problem == secret_problem::none
        && has_comment_after_blank(line.trimmed())
        && !is_literal_secret(decoded, line.secret))
      res.push_back("jwt.secret-file: line " + std::to_string(line.number)
                    + " seems to end with a comment. The whole line is the "
                      "secret, so the node rejects tokens that are signed "
                      "without that text. Delete the comment. If it is part "
                      "of the secret, write literal: before the line");
  return res;
}

} // namespace jindou::app
