#include "apps/shell/conversation.hpp"

#include "apps/exit_code.hpp"
#include "apps/shell/interrupt.hpp"
#include "apps/shell/local_words.hpp"
#include "apps/shell/value_text.hpp"

#include <array>
#include <cstdio>
#include <cstdlib>
#include <pwd.h>
#include <unistd.h>
#include <utility>

namespace jindou::shell {

namespace {

using actors::inspection::outcome;
using actors::inspection::table;

/// The pause between two requests of a live command such as `tap`.
constexpr std::chrono::milliseconds live_pause{200};

void clear_screen_for(const look& how) {
  if (how.bold && how.as == format::table)
    std::fputs("\x1b[H\x1b[J", stdout);
}

int complain(int code, const std::string& why) {
  std::fflush(stdout);
  std::fprintf(stderr, "jindou-shell: %s\n", why.c_str());
  return code;
}

/// Ctrl-C ends a wait with the error of a timeout, which would mislead.
int complain_unless_interrupted(int code, const std::string& why) {
  return interrupted() ? exit_code::interrupted : complain(code, why);
}

int code_of(outcome x) {
  switch (x) {
  case outcome::ok:
    return exit_code::ok;
  case outcome::usage:
    return exit_code::usage;
  case outcome::refused:
    return exit_code::refused;
  case outcome::unhealthy:
    return exit_code::unhealthy;
  default:
    return exit_code::failed;
  }
}

/// Returns the caller's name for the log of the node. If alice runs the shell
/// with sudo, it is `root for alice at host`.
std::string who_asks() {
  std::array<char, 256> host{};
  ::gethostname(host.data(), host.size() - 1);
  // NOLINTNEXTLINE(concurrency-mt-unsafe): no other thread runs yet
  auto* known = ::getpwuid(::geteuid());
  std::string res = known == nullptr ? std::to_string(::geteuid())
                                     : std::string{known->pw_name};
  // NOLINTNEXTLINE(concurrency-mt-unsafe): no thread calls setenv
  if (auto* before = std::getenv("SUDO_USER"))
    res += " for " + std::string{before};
  return res + " at " + host.data();
}

std::string listed(const std::vector<std::string>& all) {
  std::string res;
  for (auto& x : all)
    res += (res.empty() ? "" : ", ") + x;
  return res;
}

/// Returns one line about a node from its response to `version`.
std::string summary_of_node(const actors::inspection::table& version) {
  std::string res = "jindou";
  for (auto& x : version.facts)
    res += (x.name == "version" ? " " : ", " + x.name + " ") + harmless(x.text);
  return res;
}

} // namespace

conversation::conversation(settings x)
    : settings_(std::move(x)), who_(who_asks()) {
  // nop
}

// -- connecting ---------------------------------------------------------------

int conversation::open() {
  auto named = !settings_.secret_file.empty();
  if (!named && !is_here(settings_.at))
    return complain(
      exit_code::refused,
      "a remote node requires --secret-file. Use a copy of operate.secret or "
      "look.secret from the node's data directory.");
  auto link = node_link::open(settings_.at, settings_.files);
  if (!link)
    return complain_unless_interrupted(exit_code::cannot_connect, link.error());
  link_ = *std::move(link);
  return choose_secret(named ? read_secret_file(settings_.secret_file)
                             : search_secrets(settings_.folders));
}

int conversation::choose_secret(const secret_search& all) {
  std::vector<std::string> refused;
  for (auto& x : all.found) {
    secret_ = x.text;
    auto said = ask("version", false);
    if (!said)
      return complain_unless_interrupted(exit_code::failed, said.error());
    // The node rejects `version` for a moderator, and then names that role.
    if (said->end != outcome::refused || !said->facts.empty()) {
      node_summary_ = summary_of_node(*said);
      return exit_code::ok;
    }
    refused.push_back(x.problem.empty() ? x.path
                                        : x.path + " (" + x.problem + ")");
  }
  if (!refused.empty())
    return complain(exit_code::refused,
                    "the node rejected the secret in " + listed(refused)
                      + ". Use --secret-file to select another file.");
  if (!all.closed.empty())
    return complain(
      exit_code::refused,
      "cannot read " + listed(all.closed)
        + ". Run the shell as root or as the user that runs the node.");
  auto where = settings_.secret_file.empty() ? listed(settings_.folders)
                                             : settings_.secret_file;
  return complain(exit_code::refused,
                  "no secret found in " + where
                    + ". Set --secret-file to operate.secret or look.secret in "
                      "the node's data directory.");
}

node_link::answer conversation::ask(const std::string& line, bool complete) {
  actors::inspection::question x;
  x.secret = secret_;
  x.who = who_;
  x.line = line;
  x.complete = complete;
  return link_->ask(x);
}

// -- running commands ---------------------------------------------------------

int conversation::run(const std::string& line) {
  auto begin = line.find_first_not_of(" \t\r\n");
  if (begin == line.npos || line[begin] == '#')
    return exit_code::ok;
  auto own = read_line(line);
  if (!own)
    return complain(exit_code::usage, own.error());
  if (!link_ || link_->lost())
    if (auto code = open(); code != exit_code::ok)
      return code;
  auto how = settings_.how;
  how.as = own->as.value_or(how.as);
  return follow(own->text, how,
                own->watch.count() > 0 ? own->watch : settings_.watch);
}

int conversation::follow(std::string text, look how,
                         std::chrono::milliseconds pause) {
  auto watches = pause.count() > 0;
  for (;;) {
    auto said = ask(text, false);
    if (interrupted())
      return exit_code::interrupted;
    if (!said)
      return complain(exit_code::failed, said.error());
    if (watches)
      clear_screen_for(how);
    auto code = show(*said, how);
    const auto continues = !said->next.empty();
    // A long command first reports only its progress.
    how.headless = continues && (how.headless || !said->columns.empty());
    if (continues)
      text = said->next;
    else if (!watches || code == exit_code::usage)
      return code;
    wait_for(continues ? live_pause : pause);
  }
}

int conversation::show(const table& x, const look& how) const {
  if (auto why = complaint(x); !why.empty())
    return complain(code_of(x.end), why);
  auto text = written(x, how);
  std::fwrite(text.data(), 1, text.size(), stdout);
  std::fflush(stdout);
  return code_of(x.end);
}

std::vector<std::string> conversation::complete(const std::string& line) {
  std::vector<std::string> res;
  if (!link_ || link_->lost())
    return res;
  if (auto said = ask(line, true))
    for (auto& row : said->rows)
      res.push_back(harmless(row.at(0)));
  return res;
}

std::vector<std::vector<std::string>>
conversation::rows_of(const std::string& line) {
  auto said = ask(line, false);
  return said ? said->rows : std::vector<std::vector<std::string>>{};
}

} // namespace jindou::shell
