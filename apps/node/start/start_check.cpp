#include "apps/node/start/start_check.hpp"

#include "actors/basics/net/tls_context.hpp"
#include "actors/http/webhooks/client/destinations.hpp"
#include "apps/node/back_end/jwt_files.hpp"
#include "apps/node/back_end/push_providers.hpp"
#include "apps/node/back_end/push_wiring.hpp"
#include "apps/node/backup/offsite/offsite_wiring.hpp"
#include "apps/node/cluster/member_secrets.hpp"
#include "apps/node/cluster/peer_tls.hpp"
#include "apps/node/replicas/replica_options.hpp"
#include "apps/node/start/banner/start_advice.hpp"
#include "apps/node/start/omission_check.hpp"
#include "apps/node/start/store_fault.hpp"
#include "apps/node/start/words_file.hpp"
#include "apps/node/wiring/files/disk_wiring.hpp"
#include "configs/src/defaults/public_defaults.hpp"
#include "configs/src/parsers/address.hpp"
#include "messages/basics/try.hpp"
#include "messages/peers/peer_address.hpp"
#include "storage/plain_file.hpp"
#include "storage/start/start_checks.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <system_error>
#include <unistd.h>

namespace jindou::app {

namespace {

namespace fs = std::filesystem;

using start_verdict = result<void, configs::config_error>;
using warning_fun = std::function<void(const std::string&)>;

configs::config_error wrong_option(std::string_view key,
                                   const std::string& text) {
  return {.key = std::string{key}, .text = std::string{key} + ": " + text};
}

/// Returns `path`, or its nearest parent that is not missing.
fs::path nearest_existing(const fs::path& path) {
  std::error_code code;
  auto res = fs::absolute(path, code);
  while (res.has_relative_path()
         && fs::symlink_status(res, code).type() == fs::file_type::not_found)
    res = res.parent_path();
  return res;
}

/// Returns the errno with which a write into the directory `path` would fail,
/// or 0. If `may_create`, the directory and its parents need not exist.
int folder_errno(const fs::path& path, bool may_create) {
  auto folder = may_create ? nearest_existing(path) : path;
  return ::access((folder / ".").c_str(), W_OK | X_OK) == 0 ? 0 : errno;
}

/// The same for a file that is created if it is missing.
int file_errno(const fs::path& path) {
  if (std::error_code code; fs::is_directory(path, code))
    return EISDIR;
  if (::access(path.c_str(), W_OK) == 0)
    return 0;
  return errno == ENOENT ? folder_errno(path.parent_path() / ".", true) : errno;
}

storage::result<void> check_data_access(const fs::path& dir) {
  if (auto code = folder_errno(dir, true); code != 0)
    return storage::system_error(code, "write to " + dir.string());
  for (const auto* name : {"LOCK", "store.db", "store.db-wal", "store.db-shm"})
    if (auto code = file_errno(dir / name); code != 0)
      return storage::system_error(code, "open " + (dir / name).string());
  return {};
}

/// Returns the error with which a listener could not use `address`.
int bind_errno(const configs::address& address) {
  namespace ip = boost::asio::ip;
  boost::asio::io_context context;
  boost::system::error_code code;
  const ip::tcp::endpoint where{ip::make_address(address.ip, code),
                                address.port};
  ip::tcp::socket probe{context};
  probe.open(where.protocol(), code);
  // With this option, the probe cannot keep a starting node from its port.
  if (!code)
    probe.set_option(ip::tcp::socket::reuse_address{true}, code);
  if (!code)
    probe.bind(where, code);
  return code.value();
}

class start_checker {
public:
  /// `warn` is null if the node is about to start.
  start_checker(const configs::options& x, warning_fun warn)
      : x_(x), warn_(std::move(warn)) {
    // nop
  }

  start_verdict check() const {
    for (auto step :
         {&start_checker::check_token, &start_checker::check_webhook,
          &start_checker::check_jwt, &start_checker::check_peer_tls,
          &start_checker::check_gateway_tls, &start_checker::check_words,
          &start_checker::check_push, &start_checker::check_files_dir,
          &start_checker::check_backup_url, &start_checker::check_listeners})
      TRY((this->*step)());
    return {};
  }

  /// The node starts without the port for the shell and without backups.
  void warn_of_optional_parts() const {
    const auto& shell = x_.inspection;
    auto files = secret_files_of(x_);
    if (!shell.addr.empty() || !peer::configured_ids(x_).empty())
      for (const auto& file : {files[1], files[2]})
        if (auto good = check_secret("inspection.secret-dir", file); !good)
          warn_(good.error().text + ". jindou-shell cannot connect");
    if (!shell.addr.empty() && !shell.cert_file.empty()
        && !is_unseen({shell.cert_file, shell.key_file, shell.ca_file}))
      if (auto tls = actors::load_mutual_tls(shell.cert_file, shell.key_file,
                                             shell.ca_file);
          !tls)
        warn_("inspection: " + tls.error() + ". jindou-shell cannot connect");
    if (!x_.backup.dir.empty() && folder_errno(x_.backup.dir, true) != 0)
      warn_("backup.dir: cannot write to " + x_.backup.dir
            + ", so the scheduled backups will fail");
  }

private:
  /// True if one of `files` is a systemd credential that cannot be read now.
  /// systemd provides credentials only when it starts the unit, so a check
  /// before a restart or during a reload cannot read them.
  bool is_unseen(std::initializer_list<std::string> files) const {
    const auto* found = std::ranges::find_if(files, [](const std::string& x) {
      return x.starts_with("/run/credentials/") && access(x.c_str(), R_OK) != 0;
    });
    if (!warn_ || found == files.end())
      return false;
    warn_("the credential '" + *found
          + "' is not checked, because systemd provides it only when it starts "
            "the unit");
    return true;
  }

  /// True if the start creates `folder` together with the data directory.
  bool leads_to_data(const fs::path& folder) const {
    std::error_code code;
    auto rest
      = fs::relative(fs::absolute(x_.node.data_dir, code), folder, code);
    return !rest.empty() && *rest.begin() != "..";
  }

  start_verdict check_secret(std::string_view key, const secret_file& file,
                             decltype(secret_of)* read = secret_of) const {
    if (file.path.empty() || is_unseen({file.path}))
      return {};
    std::error_code code;
    auto found = fs::status(file.path, code);
    if (fs::is_fifo(found)) // A pipe can be read only once.
      return {};
    if (fs::exists(found)) {
      auto secret = read(file);
      return secret ? start_verdict{} : wrong_option(key, secret.error().text);
    }
    auto folder = fs::absolute(file.path, code).parent_path();
    auto wrong = folder_errno(folder, leads_to_data(folder));
    if (wrong == 0)
      return {};
    return wrong_option(key, file.name + " " + file.path + ": "
                               + std::generic_category().message(wrong));
  }

  start_verdict check_token() const {
    return check_secret("http.manager-token-file", secret_files_of(x_).front());
  }

  start_verdict check_webhook() const {
    auto all = actors::webhooks::destinations::of(x_);
    if (!all || all->empty())
      return {};
    TRY(check_secret("webhook.secret-file", webhook_secret_file(x_)));
    if (std::ranges::none_of(all->urls, [](auto& x) { return x && x->tls; })
        || is_unseen({x_.webhook.ca_file}))
      return {};
    auto trust = actors::load_trust(x_.webhook.ca_file);
    return trust ? start_verdict{}
                 : wrong_option("webhook.ca-file", trust.error());
  }

  start_verdict check_jwt() const {
    if (is_unseen({x_.jwt.secret_file, x_.jwt.jwks_file, x_.jwt.ca_file}))
      return {};
    auto files = x_.jwt;
    std::error_code unreadable;
    if (configs::creates_jwt_secret(x_)
        && !std::filesystem::exists(files.secret_file, unreadable))
      files.secret_file.clear(); // The start creates it.
    if (auto error = read_jwt_files(files).error)
      return *std::move(error);
    if (is_readable_by_all(files.secret_file))
      return wrong_option("jwt.secret-file",
                          files.secret_file + ": " + readable_by_all);
    return {};
  }

  start_verdict check_push() const {
    const auto& x = x_.push;
    if (is_unseen({x.web_key_file, x.apns_key_file, x.apns_sandbox_key_file,
                   x.fcm_key_file, x.ca_file}))
      return {};
    TRY(check_secret("push.web-key-file", web_key_file(x_), read_web_key));
    const auto good = check_push_providers(x_);
    if (good)
      return {};
    // The error text starts with the name of the option.
    const auto& text = good.error().text;
    return configs::config_error{
      .key = text.substr(0, text.find_first_of(" :")), .text = text};
  }

  start_verdict check_files_dir() const {
    const auto folder = files_folder_of(x_);
    if (folder.empty())
      return {};
    if (file_store_of(x_.files) == file_store::disk
        && x_.client_api.addr.empty())
      return wrong_option(
        "files.dir",
        "the client API serves these files, so client-api.addr must be set");
    if (const auto code = folder_errno(folder, true); code != 0)
      return wrong_option("files.dir",
                          "cannot write to " + folder + ": "
                            + std::generic_category().message(code));
    return check_secret("inspection.secret-dir", files_secret_file(x_));
  }

  /// The access key can be in variables that only the service has.
  start_verdict check_backup_url() const {
    const auto& key = x_.backup.key_file;
    if (!x_.backup.url.empty() && is_readable_by_all(key))
      return wrong_option("backup.key-file", key + ": " + readable_by_all);
    auto good = is_unseen({key}) ? start_verdict{} : check_offsite(x_);
    if (good || !warn_
        || good.error().key.find("access-key") == std::string::npos)
      return good;
    warn_(good.error().text);
    return {};
  }

  start_verdict check_words() const {
    const auto& path = x_.moderation.words_file;
    if (path.empty() || is_unseen({path}))
      return {};
    TRY(words, read_words_file(x_.moderation));
    const auto place = "moderation.words-file: " + path + ": ";
    if (warn_)
      for (const auto& text : words.warnings())
        warn_(place + text);
    return {};
  }

  start_verdict check_peer_tls() const {
    const auto& files = x_.cluster;
    if (peer::configured_ids(x_).empty()
        || is_unseen(
          {files.tls_cert_file, files.tls_key_file, files.tls_ca_file}))
      return {};
    TRY(tls, load_peer_tls(x_));
    if (auto text = certificate_warning(tls.get()); warn_ && !text.empty())
      warn_(text);
    return {};
  }

  start_verdict check_gateway_tls() const {
    const auto& gateway = x_.gateway;
    if (!uses_gateway_certificate(x_)
        || is_unseen({gateway.tls_cert_file, gateway.tls_key_file}))
      return {};
    auto tls = actors::load_tls(gateway.tls_cert_file, gateway.tls_key_file);
    if (!tls)
      return explained(tls.error(), x_);
    if (auto validity = actors::validity_of(**tls); warn_ && validity.over)
      warn_("gateway.tls-cert-file: the certificate '" + gateway.tls_cert_file
            + "' expired on " + validity.until + ", so clients will reject it");
    return {};
  }

  start_verdict check_listeners() const {
    for (const auto& [key, text] : configs::addresses_to_listen_at(x_)) {
      auto address = configs::parse_address(text);
      auto code = address ? bind_errno(*address) : 0;
      // A member starts without its cluster address, and waits for it.
      auto needs_address = warn_ && !key.starts_with("cluster.");
      if (code == EACCES || code == EINVAL || code == EAFNOSUPPORT
          || (code == EADDRNOTAVAIL && needs_address))
        return explained("cannot listen on " + text + ": "
                           + std::generic_category().message(code),
                         x_);
    }
    return {};
  }

  const configs::options& x_;
  warning_fun warn_;
};

} // namespace

start_verdict check_before_start(const configs::options& x) {
  // The secrets in an unusable data directory are not the cause.
  if (!check_data_access(x.node.data_dir))
    return {};
  TRY((start_checker{x, nullptr}.check()));
  return check_omissions(x);
}

start_verdict preview_start(const configs::options& x,
                            const warning_fun& warn) {
  if (auto code = x.log.file.empty() ? 0 : file_errno(x.log.file); code != 0)
    return wrong_option("log.file", x.log.file + " cannot be written: "
                                      + std::generic_category().message(code));
  const auto& dir = x.node.data_dir;
  auto store = check_data_access(dir);
  const start_checker checker{x, warn};
  TRY(store ? checker.check() : start_verdict{});
  if (store)
    store = storage::preview_start(store_options_of(shared_options{x}),
                                   nearest_existing(dir));
  if (!store)
    return wrong_option("node.data-dir", store_fault(dir, store.error()).text);
  checker.warn_of_optional_parts();
  return check_omissions(x);
}

} // namespace jindou::app
