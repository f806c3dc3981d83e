#include "actors/http/api/routes.hpp"
#include "actors/http/server/public/public_paths.hpp"

#include <gtest/gtest.h>

#include <map>
#include <set>
#include <string>

namespace jindou::actors::http {

namespace {

const std::string public_file_path = "/files/" + std::string(32, 'a') + '/'
                                     + std::string(32, '0') + '/'
                                     + std::string(32, 'c') + ".png";

std::set<std::string, std::less<>> paths_of_client_api() {
  std::set<std::string, std::less<>> res{"/embed", "/jindou-chat.js",
                                         "/jindou-chat/emojis.js"};
  for (const auto& x : routes())
    if (x.users)
      res.emplace(x.user_path);
  return res;
}

std::string inner(const std::string& path, std::string_view prefix) {
  static const auto of_api = paths_of_client_api();
  return std::string{inner_path_of(path, prefix, [](std::string_view x) {
    return of_api.contains(x) || x == "/" || x == "/demo/" || x == "/demo/setup"
           || x == "/demo/app.js";
  })};
}

/// Returns the inner path for each public path.
std::map<std::string, std::string> all_public_paths() {
  std::map<std::string, std::string> res;
  for (const auto* x :
       {"/socket", "/socket/v3", "/demo/", "/demo/setup", "/demo/app.js"})
    res[x] = x;
  auto of_api = paths_of_client_api();
  of_api.insert(public_file_path);
  for (const auto& x : of_api)
    res[x] = res["/client" + x] = x;
  return res;
}

} // namespace

TEST(public_paths, finds_each_path_with_a_prefix_kept_or_removed) {
  const auto all = all_public_paths();
  // Each start of a public path is a prefix that could be confused with it.
  std::set<std::string> prefixes{"", "/chat", "/a/b", "/cli", "/client/demo"};
  for (const auto& [path, expected] : all)
    for (std::size_t i = 1; i <= path.size(); ++i)
      if (path[i - 1] != '/' && (i == path.size() || path[i] == '/'))
        prefixes.insert(path.substr(0, i));
  for (const auto& prefix : prefixes)
    for (const auto& [path, expected] : all) {
      ASSERT_EQ(inner(prefix + path, prefix), expected) << prefix;
      ASSERT_EQ(inner(path, prefix), expected) << prefix;
    }
}

TEST(public_paths, leads_to_the_start) {
  for (const auto* x : {"/", "/demo", "/chat", "/chat/", "/chat/demo"})
    EXPECT_EQ(inner(x, "/chat"), "/") << x;
  for (const auto* prefix : {"/client", "/files", "/user"})
    EXPECT_EQ(inner(prefix + std::string{"/"}, prefix), "/") << prefix;
}

TEST(public_paths, removes_a_prefix_once_and_only_as_whole_segments) {
  EXPECT_EQ(inner("/chatter/route", "/chat"), "/chatter/route");
  EXPECT_EQ(inner("/chat/chat/route", "/chat"), "/chat/route");
  EXPECT_EQ(inner("/Chat/route", "/chat"), "/Chat/route");
  EXPECT_EQ(inner("/client/client/route", ""), "/client/route");
  EXPECT_EQ(inner("/clients/route", ""), "/clients/route");
}

TEST(public_paths, has_only_the_client_api_below_client) {
  for (const auto* x :
       {"/client", "/client/", "/client/socket", "/client/demo",
        "/client/demo/setup", "/client/socket/v3", "/client/v3"})
    EXPECT_EQ(inner(x, ""), x);
}

TEST(public_paths, leaves_a_wrong_key_to_the_transfer) {
  EXPECT_EQ(inner("/chat/files/x", "/chat"), "/files/x");
}

} // namespace jindou::actors::http
