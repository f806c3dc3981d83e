#include "actors/inspection/port/dispatcher.hpp"

#include "actors/basics/log.hpp"
#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/history/action_list.hpp"
#include "messages/chat/users/erasure_job.hpp"
#include "messages/system/numbers.hpp"

#include <openssl/crypto.h>

#include <algorithm>
#include <cstdlib>
#include <utility>

namespace jindou::actors::inspection {

namespace {

/// Compares two secrets in constant time. An empty secret never matches.
bool same(const std::string& x, const std::string& y) {
  return !x.empty() && x.size() == y.size()
         && CRYPTO_memcmp(x.data(), y.data(), x.size()) == 0;
}

/// Returns the error message for an unknown command name.
std::string unknown(const std::string& name) {
  return "there is no command '" + name.substr(0, 40)
         + "'. Run `help` to list the commands.";
}

std::string usage_of(const shell_command& x) {
  std::string res = "usage: " + std::string{x.name};
  if (!x.usage.empty())
    res += " " + std::string{x.usage};
  return res + ". Example: " + std::string{x.example};
}

/// Wraps the reply callback `answer`. The wrapper sorts and limits the rows of
/// a table as the request specifies, and then passes the table to `answer`.
reply_ptr<table> arranged(request by, reply_ptr<table> answer) {
  return make_reply<table>(
    [by = std::move(by), answer = std::move(answer)](result<table> x) {
      if (!x || x->arranged)
        return answer->answer(std::move(x));
      if (auto good = arrange(*x, by); !good)
        return answer->answer(ended(outcome::usage, good.error()));
      answer->answer(std::move(x));
    });
}

std::vector<std::string> names_that_begin(const registry& all,
                                          std::string_view begin) {
  std::vector<std::string> res;
  for (auto& x : all.all())
    if (x.name.starts_with(begin))
      res.emplace_back(x.name);
  return res;
}

/// Returns the tab completions for a word after the command name. If the word
/// starts with `--`, they are option names. Otherwise the command supplies
/// them.
std::vector<std::string> arguments_that_begin(const shell_command* of,
                                              std::string_view begin) {
  constexpr std::size_t most = 100;
  std::vector<std::string> res;
  if (of != nullptr && !begin.starts_with("--") && of->complete)
    return of->complete(begin, most);
  if (of == nullptr || !begin.starts_with("--"))
    return res;
  for (auto& x : of->options)
    res.push_back("--" + std::string{x.name});
  res.insert(res.end(), {"--limit", "--sort", "--watch", "--json"});
  std::erase_if(res, [&](auto& name) { return !name.starts_with(begin); });
  return res;
}

double number_of(const std::string& text) {
  return text.empty() ? -1.0 : leading_number<double>(text).value_or(0);
}

/// Returns the caller's name without ": ", which ends it in an audit line.
/// Otherwise a name could contain a forged command.
std::string caller_for_log(const std::string& who) {
  auto res = who.substr(0, 100);
  for (auto at = res.find(": "); at != std::string::npos; at = res.find(": "))
    res[at + 1] = '_';
  return res;
}

/// A long line is rebuilt from its words before it is truncated. Otherwise
/// leading blanks or options could push the command out of the log.
std::string command_for_log(const request& x) {
  constexpr std::size_t bytes_max = 500;
  if (x.command == "resolve")
    return without_moderator_note(x.line).substr(0, bytes_max);
  // The log outlasts an erasure, so it must not name the erased user.
  if (x.command == "files" && x.arguments.size() > 1)
    return "files " + x.arguments[0] + " for the user with the hash "
           + erasure_key(read_uid(x.arguments[1]));
  if (x.command == "erase")
    return "erase the user with the hash "
           + erasure_key(read_uid(x.arguments.at(0)));
  if (x.line.size() <= bytes_max)
    return x.line;
  auto res = x.command;
  for (const auto& word : x.arguments)
    res.append(" ").append(quoted_word(word));
  for (const auto& [name, value] : x.options)
    res.append(" --").append(name).append(" ").append(quoted_word(value));
  return res.substr(0, bytes_max);
}

/// Writes an audit line for an admin command. The function uses its own copy of
/// the logger, so that no log level setting can suppress the line.
void audit(const request& x, admin_actions* list) {
  const auto text = command_for_log(x);
  auto to = log().clone(log().name());
  to->set_level(spdlog::level::info);
  to->info("[shell-operates] admin command from {}: {}", x.who, text);
  if (list != nullptr)
    list->add({"shell-operates", x.who, text, x.command, named_in(x)});
}

void set_timing(request& x, const request_timing& now) {
  x.deadline = now.deadline;
  x.writes_until = now.writes_until;
  x.later = now.later;
  x.loop = now.loop;
}

/// The fact tells the shell that its secret is right.
table not_for_moderators() {
  auto res = ended(outcome::refused,
                   "moderate.secret allows only the commands `reports`, "
                   "`report`, `resolve`, `dismiss`, `unmute` and `unban`. See "
                   "jindou-shell --help.");
  res.facts = {{"role", "moderate"}};
  return res;
}

/// Returns why the role `look` may not run a command, or "" if it may.
std::string why_not_for_look(const shell_command& x, const request& asked) {
  if (x.needs == role::look && !x.operates(asked))
    return {};
  return std::string{"this command needs operate.secret"}
         + (x.for_moderators ? " or moderate.secret" : "")
         + ", but the shell uses the read-only look.secret";
}

} // namespace

dispatcher::dispatcher(registry commands, secrets keys,
                       std::shared_ptr<admin_actions> actions)
    : commands_(std::move(commands)), actions_(std::move(actions)) {
  replace_keys(std::move(keys));
}

secrets dispatcher::keys() const {
  return *keys_->load();
}

void dispatcher::replace_keys(secrets keys) const {
  keys_->store(std::make_shared<const secrets>(std::move(keys)));
}

std::optional<role> dispatcher::role_of(const std::string& secret) const {
  const auto current = keys_->load();
  if (same(secret, current->operate))
    return role::operate;
  if (same(secret, current->look))
    return role::look;
  if (same(secret, current->moderate))
    return role::moderate;
  return std::nullopt;
}

bool dispatcher::operates(const std::string& secret,
                          std::string_view line) const {
  const auto as = role_of(secret);
  if (as != role::operate && (as != role::moderate || !is_for_moderators(line)))
    return false;
  const auto words = words_of(line);
  if (!words || words->empty())
    return false;
  const auto* found = commands_.find(words->front());
  if (found == nullptr)
    return false;
  const auto asked = read_request(std::span{*words}.subspan(1), found->options);
  return asked && found->operates(*asked);
}

bool dispatcher::is_for_moderators(std::string_view line) const {
  const auto words = words_of(line);
  const auto* found
    = words && !words->empty() ? commands_.find(words->front()) : nullptr;
  return found != nullptr && found->for_moderators;
}

void dispatcher::ask(std::string_view text, const request_timing& now,
                     const reply_ptr<std::string>& answer) const {
  auto back = make_reply<table>([answer](result<table> x) {
    answer->answer(encode(
      x ? *x
        : ended(outcome::failed, "the node gave no answer: "
                                   + std::string{to_string(x.error())})));
  });
  auto x = decode_question(text);
  if (!x)
    return back->answer(ended(outcome::usage, x.error()));
  auto as = role_of(x->secret);
  if (!as) {
    log().warn("[shell-refused] rejected a shell request from {}: wrong secret",
               x->who.substr(0, 100));
    return back->answer(ended(outcome::refused, "the secret is wrong"));
  }
  // Completions name users and channels, so a moderator gets none.
  if (*as == role::moderate && (x->complete || !is_for_moderators(x->line)))
    return back->answer(not_for_moderators());
  if (x->complete)
    return back->answer(complete(*x));
  run(*x, *as, now, back);
}

void dispatcher::run(const question& x, role as, const request_timing& now,
                     const reply_ptr<table>& answer) const {
  auto refuse = [&](outcome how, std::string why) {
    answer->answer(ended(how, std::move(why)));
  };
  auto words = words_of(x.line);
  if (!words)
    return refuse(outcome::usage, words.error());
  if (words->empty())
    return refuse(outcome::usage, "no command given. `help` lists them.");
  auto* found = commands_.find(words->front());
  if (found == nullptr)
    return refuse(outcome::usage, unknown(words->front()));
  auto asked = read_request(std::span{*words}.subspan(1), found->options);
  if (!asked)
    return refuse(outcome::usage, asked.error() + ". " + usage_of(*found));
  auto count = asked->arguments.size();
  if (count < found->arguments_min || count > found->arguments_max)
    return refuse(outcome::usage, usage_of(*found));
  if (auto why = why_not_for_look(*found, *asked);
      as == role::look && !why.empty())
    return refuse(outcome::refused, std::move(why));
  asked->line = x.line;
  asked->command = found->name;
  if (!asked->options.contains("limit"))
    asked->limit = found->limit;
  asked->as = as;
  asked->relayed = x.relayed;
  asked->who = caller_for_log(x.who);
  set_timing(*asked, now);
  if (found->operates(*asked))
    audit(*asked, actions_.get());
  auto back = arranged(*asked, answer);
  try {
    found->run(*asked, back);
  } catch (const std::exception& e) {
    back->answer(ended(outcome::failed, e.what()));
  }
}

table dispatcher::complete(const question& x) const {
  table res;
  res.columns = {{"word"}};
  auto words = words_of(x.line);
  if (!words)
    return res;
  if (words->empty() || x.line.back() == ' ')
    words->emplace_back();
  auto found
    = words->size() == 1
        ? names_that_begin(commands_, words->back())
        : arguments_that_begin(commands_.find(words->front()), words->back());
  for (auto& word : found)
    res.rows.push_back({std::move(word)});
  return res;
}

result<void, std::string> arrange(table& x, const request& by) {
  x.total = std::max<std::uint64_t>(x.total, x.rows.size());
  if (!by.sort.empty()) {
    auto i = std::find_if(x.columns.begin(), x.columns.end(),
                          [&](auto& c) { return c.name == by.sort; });
    if (i == x.columns.end()) {
      std::string names;
      for (auto& c : x.columns)
        names += (names.empty() ? "" : ", ") + c.name;
      return "there is no column '" + by.sort + "'. The columns are: " + names;
    }
    auto at = static_cast<std::size_t>(i - x.columns.begin());
    auto text = i->is == kind::text;
    std::stable_sort(x.rows.begin(), x.rows.end(), [=](auto& l, auto& r) {
      return text ? l[at] < r[at] : number_of(l[at]) > number_of(r[at]);
    });
  }
  if (x.rows.size() > by.limit)
    x.rows.resize(by.limit);
  return {};
}

} // namespace jindou::actors::inspection
