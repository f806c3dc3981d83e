// Collects the facts of a started node, and prints its banner.

#include "apps/node/backup/file_backups.hpp"
#include "apps/node/node_impl.hpp"
#include "apps/node/start/banner/public_banner.hpp"
#include "apps/node/start/demo_secrets.hpp"
#include "configs/src/parsers/public_url.hpp"

#include <cstdio>
#include <cstdlib>
#include <filesystem>

namespace jindou::app {

namespace {

#ifdef JINDOU_QUICK_BUILD
constexpr bool is_quick_build = true;
#else
constexpr bool is_quick_build = false;
#endif

/// How to call another program that came with this one.
std::string sibling_program(const std::string& name) {
  std::error_code ignored;
  auto self = std::filesystem::read_symlink("/proc/self/exe", ignored);
  auto here = std::filesystem::current_path(ignored);
  // NOLINTNEXTLINE(concurrency-mt-unsafe): nobody sets the environment
  auto* search = std::getenv("PATH");
  return command_of(self.parent_path(), name, here,
                    search == nullptr ? "" : search);
}

double ms_since(std::chrono::steady_clock::time_point begin) {
  const auto elapsed = std::chrono::steady_clock::now() - begin;
  return std::chrono::duration<double, std::milli>{elapsed}.count();
}

/// Returns the banner, with its part for `node.public-url`.
std::string whole_banner(banner_facts x, const option_values& chosen) {
  if (const auto url = configs::parse_public_url(chosen.node.public_url)) {
    x.is_public = url->tls || !url->is_local();
    x.backups_share_disk = share_file_system(chosen.backup.dir, x.data_dir);
    x.public_lines = public_banner(chosen, x);
    x.has_public_login = !x.client_api.empty();
  }
  return banner(x);
}

} // namespace

void print_banner(const option_values& chosen, const banner_facts& x) {
  std::fputs(whole_banner(x, chosen).c_str(), stdout);
  std::fflush(stdout);
}

void node::impl::announce(banner_printer print) const {
  banner_facts x;
  x.version = configs::version;
  x.quick_build = is_quick_build;
  x.data_dir = config_->node.data_dir;
  x.secret_dir = config_->inspection.secret_dir;
  if (member_)
    x.member = fmt::format("node {} of cluster {}", config_->node.id,
                           config_->cluster.id);
  x.tcp = gateway_->tcp_address();
  x.ws = gateway_->ws_address();
  x.tls = gateway_->tls_address();
  x.wss = gateway_->wss_address();
  x.http = with_port(config_->http.addr, http_->api_port());
  x.monitor = with_port(config_->monitor.addr, http_->monitor_port());
  if (client_api_)
    x.client_api = with_port(config_->client_api.addr, client_api_->api_port());
  if (const auto& addr = config_->console.moderator_addr; moderators_)
    x.moderators = with_port(addr, moderators_->monitor_port());
  x.client_api_tls = config_->client_api.tls_on;
  x.client = sibling_program("jindou-client");
  x.shell = sibling_program("jindou-shell");
  if (shells_ && shells_->port() != 0)
    x.inspection = with_port(config_->inspection.addr, shells_->port());
  x.shell_over_tls = !config_->inspection.cert_file.empty();
  x.token_file = token_.empty() ? std::string{} : token_file_;
  x.token_given = !token_.empty() && token_file_.empty();
  x.token_auth = config_->auth.token_auth_on;
  x.demo = demo_there_;
  if (!demo_secret_.empty() && client_api_)
    x.demo_secret_file = demo_secret_file(*config_).path;
  x.console_off = why_console_is_off(*config_);
  x.receives_move = config_->node.receive_move;
  x.start_ms = ms_since(started_);
  print(*config_, x);
  if (!member_)
    spdlog::info("[node-ready] node {} took {:.0f} ms to start",
                 replicas_->node(), x.start_ms);
}

} // namespace jindou::app
