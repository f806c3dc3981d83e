#include "actors/chat/files/inspection/file_commands.hpp"

#include "actors/chat/files/deletion_pause.hpp"
#include "actors/chat/files/hold_reads.hpp"
#include "actors/chat/files/inspection/file_tables.hpp"
#include "actors/chat/files/inspection/space_ranking.hpp"
#include "actors/inspection/shell_call.hpp"
#include "actors/inspection/stored/stored_reads.hpp"
#include "actors/inspection/user_events/event_commands.hpp"
#include "actors/node_api/side_thread.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "messages/system/numbers.hpp"
#include "messages/tables/feature_rows.hpp"

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace jindou::actors::inspection {

namespace {

/// The runs of `files top` that wait for their next step. Only the thread of
/// the shell commands uses it.
struct open_rankings {
  struct waiting_run {
    space_ranking ranking;
    std::chrono::steady_clock::time_point until;
  };

  std::uint64_t last_number = 0;
  std::map<std::uint64_t, waiting_run> by_number;
};

/// No query begins within this time before the deadline of the command.
constexpr std::chrono::seconds ranking_step_margin{2};

/// A uid that a run has found must not outlast its erasure for long.
constexpr std::chrono::seconds ranking_pause_max{30};

/// Each run keeps up to 100 KiB for each Raft group.
constexpr std::size_t open_rankings_max = 4;

std::optional<space_ranking> take_ranking(const shell_call& call,
                                          open_rankings& from) {
  std::erase_if(from.by_number, [](const auto& x) {
    return x.second.until < std::chrono::steady_clock::now();
  });
  const auto after = call.asked.options.find("after");
  if (after != call.asked.options.end()) {
    auto found = from.by_number.extract(
      parse_number<std::uint64_t>(after->second).value_or(0));
    if (found.empty())
      return std::nullopt;
    return std::move(found.mapped().ranking);
  }
  std::vector<group_id> groups;
  for (const auto owner : call.data_groups())
    groups.push_back(call.group_of(owner));
  return space_ranking{std::move(groups), call.asked.limit};
}

table pause_ranking(const request& asked, space_ranking x, open_rankings& to) {
  auto res = x.progress();
  res.arranged = true;
  res.next = "files top --after " + std::to_string(++to.last_number)
             + " --limit " + std::to_string(asked.limit);
  if (!asked.sort.empty())
    res.next += " --sort " + quoted_word(asked.sort);
  if (to.by_number.size() == open_rankings_max)
    to.by_number.erase(to.by_number.begin());
  to.by_number.emplace(
    to.last_number,
    open_rankings::waiting_run{std::move(x), std::chrono::steady_clock::now()
                                               + ranking_pause_max});
  return res;
}

template <class Query>
waiting<result<void>> feed_ranking(shell_call& call, Query query,
                                   space_ranking& to) {
  CO_TRY(found, co_await call.read(std::move(query)));
  to.add(std::move(found));
  co_return result<void>{};
}

/// Runs one step of `files top`. With many holds, the response has only the
/// progress and the command for the next step.
waiting<table> list_top_uploaders(shell_call& call, open_rankings& open) {
  auto ranking = take_ranking(call, open);
  if (!ranking)
    co_return ended(outcome::failed,
                    "this run has ended, or newer ones have replaced it. Run "
                    "`files top` again.");
  // One query at a time leaves the applier free for messages in between.
  while (std::chrono::steady_clock::now()
         < call.asked.deadline - ranking_step_margin) {
    const auto* holds = ranking->needed_holds();
    const auto* uids = ranking->needed_uids();
    if (holds == nullptr && uids == nullptr) {
      auto res = ranking->end();
      add_stale_fact(res, call.stale());
      co_return res;
    }
    auto step = holds != nullptr ? feed_ranking(call, *holds, *ranking)
                                 : feed_ranking(call, *uids, *ranking);
    if (const auto done = co_await std::move(step); !done)
      co_return failed_read(done.error());
  }
  co_return pause_ranking(call.asked, *std::move(ranking), open);
}

/// The role `look` may run this, because it already sees who writes in which
/// chat. It needs the whole key, and gets no address.
waiting<table> show_file_holds(shell_call& call) {
  const auto& key = call.asked.arguments[0];
  if (!is_file_key(key))
    co_return ended(outcome::usage,
                    "expected the key of a file: three parts of 32 hex digits "
                    "with slashes between them, and its extension");
  hold_table holds{key, *call.of.config};
  for (hold_pages pages{key, true}; is_managed_key(key) && !pages.ended();) {
    CO_TRY_READ(some, co_await pages.next(call));
    for (const auto& x : some)
      holds.add(x);
  }
  using lookup = result<stored_file, std::string>;
  std::function<lookup()> work = std::bind_front(call.of.look_for_file, key);
  const auto found = co_await compute_aside(call, std::move(work));
  auto res = std::move(holds).end(
    found ? *found : lookup{std::string{"no response in time"}});
  add_stale_fact(res, call.stale());
  co_return res;
}

waiting<table> show_file_store(shell_call& call) {
  CO_TRY_READ(pause, co_await read_deletion_pause(call, call.of.config,
                                                  call.of.files->copied_ms));
  auto res = file_store_table(*call.of.config, *call.of.files, pause);
  add_stale_fact(res, call.stale());
  co_return res;
}

waiting<table> switch_file_deletion(shell_call& call, bool pauses) {
  // The clock can have been ahead when the node found that it is a copy.
  const auto now_ms = std::max<std::uint64_t>(call.of.port->cluster_ms(),
                                              call.of.files->copied_ms);
  if (const auto done = co_await store_deletion_pause(call, pauses, now_ms);
      !done)
    co_return ended(outcome::failed, "the change may not have taken effect ("
                                       + std::string{to_string(done.error())}
                                       + "). Run the command again.");
  co_return co_await show_file_store(call);
}

waiting<table> run_files_command(const std::shared_ptr<open_rankings>& rankings,
                                 shell_call& call) {
  const auto& words = call.asked.arguments;
  const auto action = words.empty() ? "status" : words[0];
  if (action == "erase" && words.size() == 2)
    co_return co_await erase_unheld_files(call);
  if (words.size() < 2 && action == "top")
    co_return co_await list_top_uploaders(call, *rankings);
  if (words.size() < 2 && action == "status")
    co_return co_await show_file_store(call);
  if (words.size() < 2 && (action == "pause" || action == "resume"))
    co_return co_await switch_file_deletion(call, action == "pause");
  co_return ended(outcome::usage,
                  "expected `status`, `top`, `pause`, `resume` or `erase UID`");
}

void add_file_store_command(registry& to, const node_parts& of) {
  shell_command x;
  x.name = "files";
  x.usage = "[status|top|pause|resume|erase UID]";
  x.sentence = "Show the space that files use, or control their deletion";
  x.example = "files";
  x.forms
    = {{"status", "Show the store, its files and the waiting deletions",
        "files status"},
       {"top", "List the users whose uploads take the most space", "files top"},
       {"pause", "Delete no files until `files resume`", "files pause"},
       {"resume", "Delete files again, also after a restore", "files resume"},
       {"erase UID", "Delete the files of an erased user that have no hold",
        "files erase mallory"}};
  x.admin_arguments = {"pause", "resume", "erase"};
  x.arguments_max = 2;
  x.options = {{"after", option::type::text, 1, 128,
                "Where `files erase` or `files top` continues"}};
  x.complete = first_words_of(x.forms);
  x.run = as_call(
    of, std::bind_front(run_files_command, std::make_shared<open_rankings>()));
  to.add(std::move(x));
}

} // namespace

void add_file_commands(registry& to, const node_parts& of) {
  add_file_store_command(to, of);
  shell_command x;
  x.name = "file";
  x.usage = "KEY";
  x.sentence = "Show whether a file is stored, who holds it, and until when";
  x.example = "file 5d0c7e1b9a3f48c2b6e4d8a07f1c3e59/"
              "00000000000000008b2f6c4e1a7d9035/"
              "c41e9b07d3a65f28e0b7149c6d2a8f53.png";
  x.arguments_min = 1;
  x.arguments_max = 1;
  x.run = as_call(of, show_file_holds);
  to.add(std::move(x));
}

waiting<table> with_upload_facts(shell_call& call, table x, std::string uid) {
  using keyed::upload_row;
  if (x.end != outcome::ok
      || file_store_of(call.of.config->files) == file_store::none)
    co_return x;
  const auto row = co_await call.find<upload_row>(uid);
  if (!row) {
    x.notes.emplace_back("The user's uploads cannot be read. See `raft`.");
    co_return x;
  }
  const auto last = row->value_or(upload_row{});
  for (auto& one :
       upload_facts(last, call.of.config->files, call.of.port->cluster_ms()))
    x.facts.push_back(std::move(one));
  co_return x;
}

waiting<table> list_rejected_uploads(shell_call& call, std::string uid) {
  request events;
  events.arguments = {"user:" + uid};
  events.options = call.asked.options;
  events.options["event"] = "upload";
  events.limit = call.asked.limit;
  auto res = co_await read_events(call, std::move(events));
  co_return co_await with_upload_facts(call, std::move(res), std::move(uid));
}

} // namespace jindou::actors::inspection
