#pragma once

#include "apps/bench/network/accounts.hpp"
#include "apps/bench/network/chat/chat.hpp"
#include "apps/bench/network/conductor.hpp"

#include <CLI/App.hpp>

#include <string>

namespace jindou::bench {

/// Options as they stand on the command line, before they mean anything.
struct words {
  std::string server = "127.0.0.1:5100";
  std::string http;
  std::string token_file;
  std::string monitor;
  std::string warmup = "2s";
  std::string duration = "5s";
  std::string drain_max = "5s";
  unsigned runs = 5;
  bool json = false;
};

void add_output_option(CLI::App& to, words& w);
void add_server_options(CLI::App& to, words& w);
void add_http_options(CLI::App& to, words& w); // part of the former
void add_plan_options(CLI::App& to, words& w);

/// Adds the options of `chat` for marks, reactions and watching.
void add_feature_options(CLI::App& to, chat_options& o);

/// Adds the option of `chat` for the other nodes of a cluster.
void add_peer_option(CLI::App& to, chat_options& o);

/// Gives the words their meaning.
/// Returns what is wrong with them, or nothing.
std::string complete(const words& w, client::endpoint& server);
std::string complete(const words& w, http_access& access);
std::string complete(const words& w, plan& when);

} // namespace jindou::bench
