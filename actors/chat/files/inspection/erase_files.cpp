// The command `files erase`. It is the only place where a listing leads to a
// deletion, so it works only for the prefix of a user who is erased.

#include "actors/chat/files/deletion_pause.hpp"
#include "actors/chat/files/hold_reads.hpp"
#include "actors/chat/files/inspection/file_commands.hpp"
#include "actors/chat/files/inspection/file_tables.hpp"
#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/commands/cluster/member_commands.hpp"
#include "actors/inspection/stored/stored_reads.hpp"
#include "actors/node_api/side_thread.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "messages/chat/users/erasure_job.hpp"
#include "messages/tables/feature_rows.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace jindou::actors::inspection {

namespace {

/// No deletion begins within this time before the deadline of the command.
constexpr std::chrono::seconds erase_files_margin{2};

waiting<result<std::vector<named_value>>>
read_erasure_of(node_call& call, std::string_view prefix,
                const std::string& uid) {
  return call.read(fetch_named_values{std::string{prefix} + erasure_key(uid),
                                      call.group_of(data_owner::user(uid)),
                                      {}});
}

/// True if the store has a token, a login or an upload of the user. An erasure
/// removes all of these.
waiting<result<bool>> is_uid_in_use(node_call& call, std::string uid) {
  const browse query{browse::subject::user, {0, uid}};
  CO_TRY(user, co_await call.read(query));
  CO_TRY(upload, co_await call.find<keyed::upload_row>(uid));
  co_return !user.users.empty() || upload.has_value();
}

/// Returns why the files of `uid` must stay, or "".
waiting<result<std::string>>
why_files_stay(node_call& call, const node_parts& of, std::string uid) {
  CO_TRY(running, co_await read_erasure_of(call, running_erasure_prefix, uid));
  CO_TRY(done, co_await read_erasure_of(call, finished_erasure_prefix, uid));
  if (!std::ranges::all_of(erasure_jobs_in(running), &erasure_job::is_leftover))
    co_return std::string{"the erasure of this user is not done yet."};
  if (done.empty())
    co_return std::string{"no erasure of this user is known. If it was long "
                          "ago, call /user/erase again."};
  CO_TRY(in_use, co_await is_uid_in_use(call, uid));
  if (in_use || !of.online.devices(uid).empty())
    co_return std::string{"the uid is in use again since its erasure."};
  CO_TRY(pause, co_await read_deletion_pause(call, of.config));
  co_return deletion_pause_note(pause);
}

/// Returns those of the sorted `keys` that have a hold in any phase. The
/// sweeper decides about their files.
waiting<result<std::set<std::string>>>
held_keys_among(node_call& call, std::string prefix,
                const std::vector<std::string>& keys) {
  std::set<std::string> res;
  if (std::ranges::none_of(keys, is_managed_key))
    co_return res;
  for (hold_pages pages{std::move(prefix)}; !pages.ended();) {
    CO_TRY(some, co_await pages.next(call));
    for (const auto& x : some)
      if (std::ranges::binary_search(keys, x.id.key))
        res.insert(x.id.key);
  }
  co_return res;
}

struct erased_page {
  std::size_t deleted = 0;
  std::size_t held = 0;
  /// The key after which the next step continues, or "" at the end.
  std::string next = {};
  std::string failure = {};
};

/// The deletions of one page. It runs on the side thread, so it owns its data.
struct page_eraser {
  file_page page;
  std::set<std::string> held;
  decltype(node_parts::remove_file) remove;
  std::chrono::steady_clock::time_point until;

  erased_page operator()() const {
    erased_page res;
    for (const auto& key : page.keys) {
      if (held.contains(key)) {
        ++res.held;
      } else if (std::chrono::steady_clock::now() > until) {
        if (res.next.empty())
          res.failure = "the listing took too long";
        return res;
      } else if (const auto done = remove(key); done) {
        ++res.deleted;
      } else {
        res.failure = done.error();
        return res;
      }
      res.next = key;
    }
    if (!page.has_more)
      res.next.clear();
    return res;
  }
};

table erased_page_table(const std::string& uid, const erased_page& x) {
  if (!x.failure.empty())
    return ended(outcome::failed, "stopped after " + std::to_string(x.deleted)
                                    + " deleted files: " + x.failure
                                    + ". Run the command again.");
  table res;
  res.facts = {{"files_prefix", files_prefix_of(uid)},
               {"deleted", std::to_string(x.deleted), kind::number},
               {"held", std::to_string(x.held), kind::number},
               {"complete", yes_or_no(x.next.empty())}};
  if (!x.next.empty())
    res.next
      = "files erase " + quoted_word("user:" + uid) + " --after " + x.next;
  return res;
}

waiting<table> erase_page(shell_call& call, std::string uid, file_page page) {
  // This call tolerates no lag. It begins after the listing, so it sees the
  // hold of each listed upload.
  auto fresh = call.next_call();
  CO_TRY_READ(held,
              co_await held_keys_among(fresh, files_prefix_of(uid), page.keys));
  CO_TRY_READ(why, co_await why_files_stay(fresh, call.of, uid));
  if (!why.empty())
    co_return ended(outcome::failed, "nothing was deleted: " + why);
  std::function<erased_page()> work
    = page_eraser{std::move(page), std::move(held), call.of.remove_file,
                  call.asked.deadline - erase_files_margin};
  const auto done = co_await compute_aside(call, std::move(work));
  call.of.stats->add(counter::files_deleted, done ? done->deleted : 0);
  co_return erased_page_table(
    uid, done ? *done : erased_page{.failure = "no response in time"});
}

} // namespace

waiting<table> erase_unheld_files(shell_call& call) {
  using listing = result<file_page, std::string>;
  const std::string uid{read_uid(call.asked.arguments[1])};
  auto given = call.asked.options;
  const auto after = given["after"];
  if (uid.empty() || (!after.empty() && !is_file_key(after)))
    co_return ended(outcome::usage, "the uid must not be empty, and --after "
                                    "must be the key of a file");
  std::function<listing()> work
    = std::bind_front(call.of.list_files, files_prefix_of(uid), after);
  auto page = co_await compute_aside(call, std::move(work));
  if (!page || !*page)
    co_return ended(outcome::failed,
                    "cannot list the files: "
                      + (page ? page->error() : "no response in time"));
  co_return co_await erase_page(call, uid, **std::move(page));
}

} // namespace jindou::actors::inspection
