#include "apps/node/start/throw_away_node.hpp"

#include "apps/node/cluster/member_secrets.hpp"
#include "apps/node/start/secret_file.hpp"
#include "apps/node/sudden_end.hpp"
#include "configs/src/command_line.hpp"
#include "messages/wire/json/json_text.hpp"

#include <cstdio>
#include <filesystem>
#include <netinet/in.h>
#include <sys/socket.h>
#include <system_error>
#include <unistd.h>

namespace jindou::app {

namespace {

/// Returns the port that the system has chosen, or 0.
std::uint16_t bind_to_free_port(int socket) {
  constexpr int on = 1;
  sockaddr_in own{};
  own.sin_family = AF_INET;
  own.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  socklen_t size = sizeof own;
  auto* const address = reinterpret_cast<sockaddr*>(&own);
  const auto is_bound
    = setsockopt(socket, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on) == 0
      && bind(socket, address, size) == 0
      && getsockname(socket, address, &size) == 0;
  return is_bound ? ntohs(own.sin_port) : 0;
}

/// Returns "" if the options turn this secret off.
std::string secret_or_empty(const std::string& path,
                            decltype(secret_of)* read = read_secret) {
  if (path.empty())
    return {};
  const auto res = read({"secret", path});
  return res ? *res : std::string{};
}

} // namespace

throw_away_node::throw_away_node() : parent_(getppid()) {
  // nop
}

throw_away_node::~throw_away_node() {
  if (port_holder_ >= 0)
    close(port_holder_);
}

const configs::throw_away_place& throw_away_node::place() {
  if (!place_) {
    port_holder_ = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    place_ = {unused_temporary_path(), bind_to_free_port(port_holder_)};
  }
  return *place_;
}

result<void, std::string> throw_away_node::create(const std::string& data_dir) {
  if (std::error_code code;
      std::filesystem::exists(std::filesystem::symlink_status(data_dir, code)))
    return "node.data-dir must not exist with --throw-away, because the node "
           "removes it: "
           + data_dir;
  return folder_.create(data_dir);
}

bool throw_away_node::is_orphan() const {
  return getppid() != parent_;
}

void print_throw_away(const option_values& chosen, const banner_facts& x) {
  std::error_code ignored;
  // Without a webhook, the node has not created this secret.
  const auto signing
    = chosen.webhook.secret_text.empty()
        ? secret_or_empty(chosen.webhook.secret_file, secret_of)
        : chosen.webhook.secret_text;
  const auto line
    = wire::json_object{}
        .text("version", x.version)
        .number("pid", static_cast<std::uint64_t>(getpid()))
        .text("data_dir",
              std::filesystem::absolute(x.data_dir, ignored).string())
        .text("manager_url", "http://" + x.http)
        .text("manager_token", x.token_given ? given_manager_token(chosen)
                                             : secret_or_empty(x.token_file))
        .text("public_url", chosen.node.public_url)
        .text("tcp_addr", x.tcp)
        .text("ws_url", "ws://" + x.ws)
        .text("jwt_secret", secret_or_empty(chosen.jwt.secret_file))
        .text("webhook_secret", signing)
        .text("monitor_url", "http://" + x.monitor)
        .text("shell_addr", x.inspection)
        .text("shell_secret",
              secret_or_empty(secret_dir_of(chosen) + "/operate.secret"))
        .end();
  if (std::puts(line.c_str()) < 0 || std::fflush(stdout) != 0)
    end_at_once(configs::exit_failed);
}

} // namespace jindou::app
