#include "tests/tidy/source_tree.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>
#include <vector>

// Who may include whom: ARCHITECTURE.md shows the same table.

namespace jindou::tidy {
namespace {

using names = std::set<std::string>;

/// Which rooms may the room on the left include, besides itself?
const std::map<std::string, names> may_include{
  {"messages", {}},
  {"configs", {"messages"}},
  {"storage", {"messages"}},
  {"cluster", {"messages"}},
  {"actors", {"messages"}},
  {"apps", {"messages", "configs", "storage", "cluster", "actors"}},
};

/// The layers of `actors`, from the lowest. A file belongs to the longest of
/// these folders that contains it, and includes nothing from a later layer.
/// `*` is any subject. actors/README.md shows the same order.
const std::vector<std::vector<std::string>> actor_layers{
  {"actors/basics/"},
  {"actors/basics/json/"},
  {"actors/basics/text/"},
  {"actors/basics/moderation/"},
  {"actors/basics/rate_limits/"},
  {"actors/basics/net/"},
  {"actors/basics/http_client/"},
  {"actors/basics/recording/"},
  {"actors/basics/control_state/"},
  {"actors/buckets/"},
  {"actors/sessions/rules/"},
  {"actors/sessions/jwt/"},
  {"actors/sessions/"},
  {"actors/sessions/presence/"},
  {"actors/pools/"},
  {"actors/pools/pusher/"},
  {"actors/pools/channel/"},
  {"actors/pools/user/"},
  {"actors/node_api/", "actors/chat/*/"},
  {"actors/services/"},
  {"actors/services/supervision/"},
  {"actors/services/repairs/"},
  {"actors/services/notices/"},
  {"actors/services/log_feeds/"},
  {"actors/chat/*/service/"},
  {"actors/http/server/", "actors/chat/files/transfers/"},
  {"actors/http/api/", "actors/chat/*/api/"},
  {"actors/http/webhooks/"},
  {"actors/chat/reminders/service/"},
  {"actors/inspection/", "actors/chat/*/inspection/"},
  {"actors/services/alerts/"},
  {"actors/services/admin_actions/"},
  {"actors/gateway/"},
};

/// Which libraries, by the first part of `<library/header>`?
const std::map<std::string, names> may_use{
  {"messages", {"caf"}},
  {"messages/tls", {"openssl"}},
  {"messages/basics", {"caf"}},
  {"messages/text", {"utf8proc.h"}},
  {"messages/chat/reactions", {"utf8proc.h"}},
  {"messages/chat/search", {"utf8proc.h"}},
  {"messages/system", {"openssl", "boost"}},
  {"messages/wire", {"openssl", "nlohmann"}},
  {"configs", {"caf", "spdlog"}},
  {"configs/src/wukongim/v3", {"nlohmann"}}, // v3's variables hold JSON
  {"storage", {"caf", "spdlog", "sqlite3.h"}},
  {"storage/backup/offsite", {"spdlog", "openssl", "nlohmann"}},
  {"cluster", {"caf", "spdlog"}},
  {"cluster/link", {}},
  {"cluster/link/basp", {"caf", "openssl"}},
  {"cluster/raft", {}},
  {"actors/basics/moderation", {"utf8proc.h"}},
  {"actors/basics/text", {"utf8proc.h"}},
  {"actors/basics/http_client", {"spdlog", "boost", "openssl", "curl"}},
  {"actors/buckets", {"spdlog", "openssl"}},
  {"actors/chat", {"spdlog", "openssl"}},
  {"actors/chat/files/transfers", {"spdlog", "boost", "openssl"}},
  {"actors/http", {"spdlog", "boost", "openssl", "prometheus"}},
  {"actors/http/api/client/openapi", {"nlohmann"}}, // edits a whole document
  {"actors", {"caf", "spdlog", "boost", "openssl", "nlohmann", "prometheus"}},
};

/// All libraries that somebody is not allowed to use.
const names libraries{"caf",       "openssl",   "nlohmann",   "spdlog",
                      "sqlite3.h", "boost",     "prometheus", "CLI",
                      "curl",      "utf8proc.h"};

/// Decisions without actor, clock, socket or disk: std and messages only.
const names pure_files{
  "actors/pools/channel/delivery/listener_set",
  "actors/pools/channel/members/subscriber_set",
  "actors/basics/net/address_list",
  "actors/gateway/bulk_line",
  "actors/gateway/inbox",
  "actors/gateway/json_inbox",
  "actors/gateway/logins/login_admission",
  "actors/sessions/rules/login_rules",
  "actors/sessions/outbox",
  "actors/basics/net/proxy_header",
  "actors/sessions/unacked",
  "actors/basics/net/websocket/websocket_framing",
  "actors/basics/net/websocket/websocket_handshake",
  "actors/http/api/json/json_body",
  "actors/http/server/query",
  "actors/chat/groups/api/channel_requests",
  "actors/chat/history/api/command_requests",
  "actors/chat/history/api/due_commands",
  "actors/chat/history/api/send_requests",
  "actors/chat/users/api/user_requests",
  "actors/sessions/presence/presence_feed",
  "actors/sessions/presence/presence_state",
  "actors/sessions/presence/presence_update",
  "actors/sessions/presence/remote_rows",
  "actors/pools/key_table",
  "actors/pools/pusher/recv_writer",
  "actors/basics/rate_limits/rate_limit",
  "actors/sessions/rules/device_policy",
  "actors/pools/user/subscriptions",
  "actors/pools/waiting_line",
  "actors/chat/presence/service/last_seen_memory",
  "actors/chat/presence/service/online_tracker",
  "actors/chat/presence/service/watch_command",
  "actors/chat/presence/service/watch_table",
  "cluster/flush_queue",
  "cluster/host",
  "cluster/raft/core",
  "cluster/raft/log",
  "storage/state/formats/block",
  "storage/state/formats/dedupe_ring",
  "storage/log/disk_space",
  "storage/state/formats/head",
  "storage/state/checkpoints/journal",
  "tests/support/former_record",
  "tests/support/memory_tables",
  "storage/start/first_rows",
  "storage/start/member_check",
  "storage/start/start_check",
  "storage/log/tail_runs",
  "storage/varint",
};

/// What a pure file may use all the same: functions without state.
const std::map<std::string, names> pure_may_use{
  {"actors/basics/net/address_list", {"boost"}}, // reads addresses
  {"actors/basics/net/websocket/websocket_handshake",
   {"boost", "openssl"}}, // HTTP, SHA-1
  {"actors/sessions/rules/device_policy",
   {"openssl"}}, // compares in constant time
};

/// Returns what stands between the quotes of `#include "..."`, or "".
std::string quoted_include(const std::string& line) {
  const std::string prefix = "#include \"";
  if (!starts_with(line, prefix))
    return "";
  return line.substr(prefix.size(),
                     line.find('"', prefix.size()) - prefix.size());
}

/// Returns the first part of `#include <part/...>`, or "".
std::string library(const std::string& line) {
  const std::string prefix = "#include <";
  if (!starts_with(line, prefix))
    return "";
  auto rest = line.substr(prefix.size());
  return rest.substr(0, rest.find_first_of("/>"));
}

std::string first_part(const std::string& path) {
  return path.substr(0, path.find('/'));
}

std::string stem(const std::string& path) {
  return path.substr(0, path.rfind('.'));
}

/// Returns the longest key of `table` that is a folder of `path`.
std::string folder_in(const std::map<std::string, names>& table,
                      const std::string& path) {
  std::string best;
  for (auto& [folder, allowed] : table)
    if (starts_with(path, folder + "/") && folder.size() > best.size())
      best = folder;
  return best;
}

/// The room whose tests these are: `tests/unit/storage/...` is storage.
std::string tested_room(const std::string& path) {
  const std::string prefix = "tests/unit/";
  return starts_with(path, prefix) ? first_part(path.substr(prefix.size()))
                                   : "";
}

bool test_may_include(const std::string& path, const std::string& wanted) {
  auto room = first_part(wanted);
  if (room == "tests" || room == "messages")
    return true;
  if (starts_with(path, "tests/support/"))
    return room != "apps"; // a fixture serves the tests of one room
  if (starts_with(path, "tests/contract/"))
    return room == "storage";
  if (starts_with(path, "tests/unit/tables/"))
    return room == "storage" || starts_with(wanted, "actors/pools/channel/");
  if (starts_with(path, "tests/simulation/"))
    return room == "cluster" || room == "storage"
           || starts_with(wanted, "actors/sessions/presence/");
  if (starts_with(path, "tests/mutants/"))
    return room == "actors";
  if (starts_with(path, "tests/whole_cluster/")
      || starts_with(path, "tests/benchmarks/"))
    return true;
  if (starts_with(path, "tests/fuzz/")) // a target takes a decoder of any room
    return room != "apps" || starts_with(wanted, "apps/move/v2/")
           || starts_with(wanted, "apps/move/file/");
  auto own = tested_room(path);
  return own == "node" || own == room; // node: apps see all
}

/// Returns the place of a file in `actor_layers`, or their number if it has
/// none.
std::size_t layer_of(const std::string& path) {
  auto res = actor_layers.size();
  std::size_t longest = 0;
  for (std::size_t i = 0; i < actor_layers.size(); ++i)
    for (auto folder : actor_layers[i]) {
      if (const auto star = folder.find('*'); star != std::string::npos)
        folder.replace(star, 1, subject_of(path));
      if (starts_with(path, folder) && folder.size() >= longest) {
        longest = folder.size();
        res = i;
      }
    }
  return res;
}

std::string layer_fault(const std::string& path, const std::string& wanted) {
  const auto own = layer_of(path);
  const auto other = layer_of(wanted);
  if (std::max(own, other) == actor_layers.size())
    return "a file of actors must be in one of its layers";
  return other <= own ? ""
                      : actor_layers[own][0] + " must not include "
                          + actor_layers[other][0];
}

/// Says why `path` must not include "wanted", or "".
std::string room_fault(const std::string& path, const std::string& wanted) {
  auto room = first_part(path);
  auto target = first_part(wanted);
  auto known = may_include.count(target) != 0 || target == "tests";
  if (!contains(wanted, "/") || !known)
    return "\"" + wanted + "\" is not a path from the root of the project";
  if (room == "tests")
    return test_may_include(path, wanted)
             ? ""
             : "this test must not include " + target;
  if (room == "actors" && target == room)
    return layer_fault(path, wanted);
  if (target == room || may_include.at(room).count(target) != 0)
    return "";
  return room + " must not include " + target;
}

/// Says why `path` must not include <name/...>, or "".
std::string library_fault(const std::string& path, const std::string& name) {
  if (libraries.count(name) == 0)
    return "";
  auto own = pure_may_use.find(stem(path));
  if (own != pure_may_use.end() && own->second.count(name) != 0)
    return "";
  if (pure_files.count(stem(path)) != 0)
    return "a pure file must not include " + name;
  auto folder = folder_in(may_use, path);
  if (folder.empty() || may_use.at(folder).count(name) != 0)
    return "";
  return folder + " must not include " + name;
}

findings include_faults(const source& x) {
  findings found;
  auto lines = lines_of(x.text);
  for (std::size_t i = 0; i < lines.size(); ++i) {
    auto wanted = quoted_include(lines[i]);
    auto fault = wanted.empty() ? library_fault(x.path, library(lines[i]))
                                : room_fault(x.path, wanted);
    if (!fault.empty())
      found.push_back(finding(x.path, i + 1, fault));
  }
  return found;
}

std::string only_fault(const std::string& path, const std::string& line) {
  auto found = include_faults({path, "#pragma once\n" + line + "\n"});
  return found.empty() ? "" : found.front();
}

TEST(rooms_test, keeps_rooms_from_visiting_each_other) {
  findings all;
  for (auto& x : cpp_sources()) {
    auto found = include_faults(x);
    all.insert(all.end(), found.begin(), found.end());
  }
  EXPECT_TRUE(all.empty()) << joined(all);
  EXPECT_GT(cpp_sources().size(), 50u) << "the sources were not found";
}

TEST(rooms_test, finds_a_room_that_visits_another) {
  EXPECT_EQ(
    only_fault("actors/pools/user/user.cpp", "#include \"storage/x.hpp\""),
    "actors/pools/user/user.cpp:2: actors must not include storage");
  EXPECT_EQ(only_fault("messages/pools/user.hpp", "#include \"actors/x.hpp\""),
            "messages/pools/user.hpp:2: messages must not include actors");
  EXPECT_EQ(only_fault("storage/x.cpp", "#include \"apps/node/node.hpp\""),
            "storage/x.cpp:2: storage must not include apps");
  EXPECT_EQ(only_fault("actors/x.cpp", "#include \"tests/support/x.hpp\""),
            "actors/x.cpp:2: actors must not include tests");
}

TEST(rooms_test, lets_nobody_but_the_programs_include_the_gateway) {
  auto line = "#include \"actors/gateway/inbox.hpp\"";
  EXPECT_NE(only_fault("actors/pools/user/x.cpp", line), "");
  EXPECT_EQ(only_fault("actors/gateway/x.cpp", line), "");
  EXPECT_EQ(only_fault("apps/node/x.cpp", line), "");
}

TEST(rooms_test, finds_an_include_from_a_higher_layer_of_actors) {
  const auto fault = [](const std::string& from, const std::string& to) {
    return layer_fault("actors/" + from + "/x.cpp", "actors/" + to + "/y.hpp");
  };
  EXPECT_NE(fault("sessions/jwt", "node_api"), "");
  EXPECT_NE(fault("pools/user", "chat/marks/service"), "");
  EXPECT_NE(fault("pools", "pools/user"), "");
  EXPECT_NE(fault("chat/push/service/providers", "http/webhooks"), "");
  EXPECT_NE(fault("chat/files", "chat/files/api"), "");
  EXPECT_NE(fault("chat/polls/api", "chat/reminders/service"), "");
  EXPECT_NE(fault("new_one", "basics"), "");
  EXPECT_EQ(fault("chat/push/api", "chat/push/service"), "");
  EXPECT_EQ(fault("chat/reminders/service", "http/webhooks"), "");
}

TEST(rooms_test, keeps_actors_in_ten_folders) {
  names entries;
  for (auto& x : cpp_sources())
    if (first_part(x.path) == "actors")
      entries.insert(first_part(x.path.substr(x.path.find('/') + 1)));
  EXPECT_EQ(entries,
            (names{"basics", "buckets", "chat", "gateway", "http", "inspection",
                   "node_api", "pools", "services", "sessions"}));
}

TEST(rooms_test, allows_what_the_table_allows) {
  EXPECT_EQ(
    only_fault("actors/pools/x.cpp", "#include \"actors/pools/resident.hpp\""),
    "");
  EXPECT_EQ(only_fault("actors/x.cpp", "#include \"messages/basics/ids.hpp\""),
            "");
  EXPECT_EQ(only_fault("apps/node/x.cpp", "#include \"storage/a.hpp\""), "");
  EXPECT_EQ(only_fault("apps/node/x.cpp", "#include <boost/asio.hpp>"), "");
}

TEST(rooms_test, finds_an_include_that_does_not_begin_at_the_root) {
  EXPECT_NE(only_fault("storage/x.cpp", "#include \"sqlite.hpp\""), "");
  EXPECT_NE(only_fault("storage/x.cpp", "#include \"../storage/a.hpp\""), "");
  EXPECT_NE(only_fault("storage/x.cpp", "#include \"x.hpp/\""), "");
}

TEST(rooms_test, finds_a_library_in_the_wrong_room) {
  EXPECT_NE(only_fault("actors/x.cpp", "#include <sqlite3.h>"), "");
  EXPECT_NE(only_fault("storage/x.cpp", "#include <boost/asio.hpp>"), "");
  EXPECT_NE(only_fault("messages/x.hpp", "#include <spdlog/spdlog.h>"), "");
  EXPECT_NE(only_fault("messages/wire/x.hpp", "#include <caf/error.hpp>"), "");
  EXPECT_NE(only_fault("cluster/raft/x.cpp", "#include <caf/send.hpp>"), "");
  EXPECT_EQ(only_fault("messages/wire/x.cpp", "#include <openssl/evp.h>"), "");
}

TEST(rooms_test, finds_an_actor_in_a_pure_file) {
  EXPECT_NE(only_fault("actors/sessions/outbox.cpp", "#include <caf/send.hpp>"),
            "");
  EXPECT_EQ(
    only_fault("actors/pools/pusher/pusher.cpp", "#include <caf/send.hpp>"),
    "");
}

TEST(rooms_test, knows_only_pure_files_that_are_there) {
  names there;
  for (auto& x : cpp_sources())
    there.insert(stem(x.path));
  for (auto& x : pure_files)
    EXPECT_EQ(there.count(x), 1u) << x;
  for (auto& [x, used] : pure_may_use)
    EXPECT_EQ(pure_files.count(x), 1u) << x;
}

TEST(rooms_test, keeps_unit_tests_in_their_room) {
  auto line = "#include \"storage/log/log_store.hpp\"";
  EXPECT_EQ(only_fault("tests/unit/storage/x_test.cpp", line), "");
  EXPECT_EQ(only_fault("tests/unit/node/x_test.cpp", line), "");
  EXPECT_EQ(only_fault("tests/contract/x_test.cpp", line), "");
  EXPECT_NE(only_fault("tests/unit/actors/x_test.cpp", line), "");
  EXPECT_NE(only_fault("tests/e2e/x_test.cpp", line), "");
}

} // namespace
} // namespace jindou::tidy
