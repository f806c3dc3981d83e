#include "tests/whole_cluster/deletion/audit.hpp"

#include "messages/wire/base64.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <fstream>
#include <memory>
#include <sstream>

namespace jindou::whole::deletion {

namespace {

json whole_history_of(const room& x) {
  return naming(x, {{"limit", 10'000}});
}

std::string store_files_of(const member& x) {
  std::ostringstream res;
  for (const auto* name : {"/store.db", "/store.db-wal"})
    res << std::ifstream{x.data_dir + name}.rdbuf();
  return res.str();
}

/// `rows` are the lines of an export.
bool has_row(const json& rows, const char* type, const std::string& channel) {
  return std::ranges::any_of(rows, [&](const json& x) {
    return x.at("type") == type && x.value("channel_id", "") == channel;
  });
}

} // namespace

/// Returns null after an error.
json audit::ask(member& at, const std::string& path, const json& body) {
  const auto res = std::make_shared<json>();
  call(time_, at, path, body, [res](const json& x) { *res = x; });
  if (!time_.run_until([res] { return !res->is_null(); }, 6s))
    unfinished.emplace("L3", fmt::format("{} fails at node {}", path, at.id));
  return *res;
}

// -- messages -----------------------------------------------------------------

/// Returns the texts in `page`.
std::set<std::string> audit::check_page(const room& of, const json& page,
                                        nanos asked) {
  std::set<std::string> res;
  for (const auto& x : page.at("messages")) {
    const auto text = wire::base64_decode(x.at("payload").get<std::string>());
    res.insert(json::parse(*text).at("content").get<std::string>());
  }
  for (const auto& x : book_.posts)
    if (x.in == &of && x.sent.confirmed < asked && !res.contains(x.marker())
        && time_.now() < book_.needed_until(x))
      violations.emplace("D1", fmt::format("{} lacks {}", of.id, x.marker()));
  return res;
}

void audit::sample(member& at) {
  const auto& of = book_.rooms[time_.below(book_.rooms.size())];
  call(time_, at, "/channel/messagesync", whole_history_of(of),
       [this, &of, asked = time_.now()](const json& page) {
         check_page(of, page, asked);
       });
}

void audit::check_messages(member& at, nanos due_at) {
  std::set<std::string> shown;
  for (const auto& of : book_.rooms) {
    const auto asked = time_.now();
    const auto page = ask(at, "/channel/messagesync", whole_history_of(of));
    if (!page.is_null())
      shown.merge(check_page(of, page, asked));
  }
  const auto bytes = store_files_of(at);
  for (const auto& x : book_.posts) {
    const auto is_stored = bytes.find(x.marker()) != std::string::npos;
    const auto what = fmt::format("{} at node {}", x.marker(), at.id);
    if (book_.is_due(x, due_at) && shown.contains(x.marker()))
      unfinished.emplace("D2", "the history has " + what);
    else if (book_.is_due(x, due_at) && is_stored)
      unfinished.emplace("D3", "the files of the store have " + what);
    // Otherwise, a change of the format could make D3 pass unnoticed.
    else if (!is_stored && time_.now() < book_.needed_until(x))
      unfinished.emplace("L3", "the files of the store lack " + what);
  }
}

// -- files --------------------------------------------------------------------

void audit::on_deletion(const std::string& key) {
  time_.note("the bucket loses " + key);
  const auto x = std::ranges::find(book_.files, key, &file::key);
  if (time_.now() < book_.needed_until(*x))
    violations.emplace("D4", "a node deletes the file " + key);
}

void audit::inspect_bucket(nanos due_at) {
  for (const auto& x : book_.files)
    if (around_.bucket.contains(x.key) && book_.is_due(x, due_at))
      unfinished.emplace("D5", "the bucket has the file " + x.key);
}

// -- users --------------------------------------------------------------------

void audit::check_erased(member& at, const user& x, const json& rows) {
  const auto job = ask(at, "/user/erase_status", {{"uid", x.uid}});
  if (!job.is_null() && job.at("state") != "done")
    unfinished.emplace("D6", "the erasure does not end: " + job.dump());
  else if (rows.size() > 1)
    unfinished.emplace("D6", x.uid + " still has " + rows.front().dump());
}

void audit::check_member(const user& x, const json& rows,
                         const std::set<std::string>& denied) {
  if (x.token.is_confirmed() && !has_row(rows, "device", ""))
    violations.emplace("D7", x.uid + " has lost the token");
  for (const auto& [group, join] : x.joins) {
    const auto is_member = has_row(rows, "membership", group);
    if (join.is_confirmed() && !is_member)
      violations.emplace("D7", fmt::format("{} has left {}", x.uid, group));
    const auto needs_it = is_member && !denied.contains(x.uid);
    if (has_row(rows, "conversation", group) != needs_it)
      unfinished.emplace("D8", fmt::format("{} {} a conversation for {}", x.uid,
                                           needs_it ? "lacks" : "has", group));
  }
}

void audit::inspect(member& at, nanos due_at) {
  check_messages(at, due_at);
  const auto denied = ask(
    at, "/cluster/channels/" + book_.rooms.front().id + "/2/denylist", {});
  for (const auto& x : book_.users) {
    const auto rows = ask(at, "/user/export", {{"uid", x.uid}});
    if (rows.is_null() || denied.is_null())
      return;
    if (rows.back().at("type") != "end")
      unfinished.emplace("L3", "an export has more than one page");
    else if (x.erasure.is_confirmed())
      check_erased(at, x, rows);
    else if (!x.erasure.is_tried())
      check_member(x, rows, denied.get<std::set<std::string>>());
  }
}

} // namespace jindou::whole::deletion
