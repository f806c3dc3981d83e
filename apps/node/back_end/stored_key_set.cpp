#include "apps/node/back_end/stored_key_set.hpp"

#include "apps/node/start/secret_file.hpp"
#include "configs/src/input/strict_load.hpp"
#include "messages/text/hex.hpp"
#include "messages/wire/sha256.hpp"

#include <spdlog/spdlog.h>

#include <cstdio>
#include <utility>

namespace jindou::app {

stored_key_set::stored_key_set(const option_values& x)
    : path_(x.node.data_dir + "/jwt-key-set"),
      first_line_(hex_of(wire::sha256(as_bytes(x.jwt.jwks_url))) + '\n') {
  // nop
}

std::optional<actors::jwt::key_list> stored_key_set::load() {
  const auto text
    = configs::read_file(path_, 2 * actors::jwt::key_text_bytes_max);
  if (!text || !text->starts_with(first_line_))
    return std::nullopt;
  auto response = text->substr(first_line_.size());
  if (response.ends_with('\n')) // `write_secret` has added it.
    response.pop_back();
  auto res = actors::jwt::parse_key_set(response);
  if (!res)
    return std::nullopt;
  saved_ = std::move(response);
  spdlog::info("[jwt-keys-loaded] until it has fetched jwt.jwks-url, the node "
               "uses the {} keys of its last fetch",
               res->size());
  return *std::move(res);
}

void stored_key_set::save(const std::string& response) {
  if (response == saved_)
    return;
  const auto done = write_secret({"key set", path_}, first_line_ + response);
  saved_ = done ? response : "";
  if (done)
    return;
  std::remove(path_.c_str());
  spdlog::warn("[jwt-keys-not-saved] cannot write the {}. After a restart, "
               "logins need the provider. Check the disk.",
               done.error().text);
}

} // namespace jindou::app
