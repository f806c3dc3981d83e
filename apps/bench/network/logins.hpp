#pragma once

#include "apps/bench/network/accounts.hpp"
#include "apps/bench/results/figure.hpp"

#include <CLI/App.hpp>

#include <cstddef>
#include <string>

namespace jindou::bench {

struct logins_options {
  client::endpoint server;
  http_access http;
  int pid = 0;
  /// The server's `jwt.secret-file`.
  std::string secret_file;
  std::size_t users = 1'000;
  /// The logins of each kind in one run.
  std::size_t logins = 5'000;
  unsigned runs = 9;
};

/// Measures the server's processor time for a login with a stored token, and
/// for one with a JWT that is in the cache. Each run has both kinds, so a
/// machine that changes its speed affects both. A login includes the accept
/// and the close of its connection.
/// Errors: says in `fault` why there is no figure.
report run_logins(const logins_options& options, std::string& fault);

/// Adds the command `logins`, which leaves its exit code in `code`.
void add_logins(CLI::App& app, int& code);

} // namespace jindou::bench
