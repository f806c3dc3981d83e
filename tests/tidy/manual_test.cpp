#include "tests/tidy/source_tree.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <filesystem>
#include <regex>
#include <set>

// A reader must reach each page from the index, and each link must lead to the
// section that it names.

namespace jindou::tidy {
namespace {

/// The pages that the last release prints, or that its installed files name.
constexpr auto released_addresses = std::to_array<std::string_view>({
  "back-end/integration.md",
  "back-end/jwt-login.md",
  "back-end/moderation.md",
  "back-end/profiles-and-groups.md",
  "clients/client-api.md",
  "clients/files.md",
  "operate/backup-and-restore.md",
  "operate/cluster.md",
  "operate/docker.md",
  "operate/kubernetes.md",
  "operate/monitoring.md",
  "operate/nginx.md",
  "operate/production.md",
  "operate/push.md",
  "operate/security.md",
  "reference/metrics.md",
});

/// Returns the anchor that GitHub makes of the text of a heading.
std::string anchor_of(std::string_view heading) {
  std::string res;
  for (const unsigned char x : heading)
    if (x == ' ')
      res += '-';
    else if (std::isalnum(x) != 0 || x == '-' || x == '_' || x >= 0x80)
      res += static_cast<char>(std::tolower(x));
  return res;
}

std::set<std::string> anchors_in(std::string_view page) {
  std::set<std::string> res;
  auto fenced = false;
  for (const auto& line : lines_of(page)) {
    if (contains(line, "```"))
      fenced = !fenced;
    if (fenced || !starts_with(line, "#"))
      continue;
    const auto first = anchor_of(line.substr(line.find(' ') + 1));
    auto anchor = first;
    for (auto repeats = 1; !res.insert(anchor).second; ++repeats)
      anchor = first + '-' + std::to_string(repeats);
  }
  return res;
}

/// A link to a page. Its path is relative to the project.
struct page_link {
  std::string path;
  std::string anchor;
};

std::vector<page_link> links_in(const source& page) {
  static const std::regex link{R"(\]\(([^)#: ]+\.md)?(?:#([^)]+))?\))"};
  const auto folder = std::filesystem::path{page.path}.parent_path();
  std::vector<page_link> res;
  for (std::sregex_iterator i{page.text.begin(), page.text.end(), link}, end;
       i != end; ++i)
    res.push_back({(*i)[1].matched
                     ? (folder / i->str(1)).lexically_normal().string()
                     : page.path,
                   i->str(2)});
  return res;
}

findings section_faults(const source& page) {
  findings res;
  for (const auto& [path, anchor] : links_in(page)) {
    const auto& target = path == page.path ? page.text : text_of(path);
    const auto link = page.path + ": " + path;
    if (!anchor.empty() && !anchors_in(target).contains(anchor))
      res.push_back((link + " has no section ").append(anchor));
  }
  return res;
}

TEST(manual_test, links_only_to_sections_that_exist) {
  for (const auto& x : all_texts())
    if (ends_with(x.path, ".md")) {
      const auto found = section_faults(x);
      EXPECT_TRUE(found.empty()) << joined(found);
    }
}

TEST(manual_test, finds_a_section_that_is_gone) {
  const std::string page = "# `a.b` or C?\n```sh\n# d\n```\n## `a.b` or C\n";
  const auto faults_of = [&](const std::string& link) {
    return section_faults({"docs/x.md", page + "[x](" + link + ")"}).size();
  };
  EXPECT_EQ(faults_of("#ab-or-c") + faults_of("#ab-or-c-1"), 0U);
  EXPECT_EQ(faults_of("#d"), 1U);
  EXPECT_EQ(faults_of("../README.md#gone"), 1U);
}

TEST(manual_test, lists_each_page_in_the_index) {
  const std::string index = "docs/README.md";
  const auto listed = links_in({index, text_of(index)});
  for (const auto& x : all_texts())
    if (starts_with(x.path, "docs/") && !starts_with(x.path, "docs/adr/")
        && x.path != index) {
      EXPECT_GT(std::ranges::count(listed, x.path, &page_link::path), 0)
        << x.path;
    }
}

TEST(manual_test, keeps_the_addresses_that_releases_print) {
  for (const auto x : released_addresses)
    EXPECT_FALSE(text_of("docs/" + std::string{x}).empty()) << x;
  EXPECT_TRUE(
    anchors_in(text_of("docs/back-end/webhooks.md")).contains("veto"));
}

} // namespace
} // namespace jindou::tidy
