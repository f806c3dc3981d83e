// Tests configuration files in the forms in which people type them and editors
// save them. Each variant must give the same options as the clean file.

#include "configs/src/input/strict_load.hpp"
#include "configs/src/table/manual.hpp"

#include <gtest/gtest.h>

#include <string>

using namespace jindou::configs;

namespace {

const std::string clean = "; 配置 of a node\n"
                          "[node]\n"
                          "id = 7\n"
                          "data-dir = \"/srv/jindou\"\n"
                          "\n"
                          "[user]\n"
                          "idle-time = 3min\n"
                          "[storage]\n"
                          "free-bytes-min = 2147483648\n"
                          "[log]\n"
                          "level = \"debug\"\n"
                          "[demo]\n"
                          "on = true\n";

/// Loads `text` and returns what --dump-config would print, or the first error.
std::string dumped(const std::string& text) {
  options x;
  auto report = strict_load(text, "x.conf", x);
  return report.errors.empty() ? dump(x) : to_string(report.errors.front());
}

std::string replaced(std::string text, std::string_view from,
                     std::string_view to) {
  for (auto at = text.find(from); at != text.npos;
       at = text.find(from, at + to.size()))
    text.replace(at, from.size(), to);
  return text;
}

/// Returns `text` in UTF-16 with a byte order mark. It handles only characters
/// of 1 or 3 bytes in UTF-8, which is enough for the clean file.
std::string utf16(const std::string& text, bool high_first) {
  std::u16string wide{u'\ufeff'};
  for (std::size_t i = 0; i < text.size();) {
    auto c = static_cast<unsigned char>(text[i]);
    auto next = [&](std::size_t n) { return text[i + n] & 0x3f; };
    if (c < 0x80) {
      wide += static_cast<char16_t>(c);
      i += 1;
    } else {
      wide += static_cast<char16_t>((c & 0x0f) << 12 | next(1) << 6 | next(2));
      i += 3;
    }
  }
  std::string out;
  for (auto c : wide) {
    auto high = static_cast<char>(c >> 8);
    auto low = static_cast<char>(c & 0xff);
    out += high_first ? high : low;
    out += high_first ? low : high;
  }
  return out;
}

void expect_same(const std::string& text, const char* what) {
  EXPECT_EQ(dumped(text), dumped(clean)) << what;
}

} // namespace

TEST(saved_files_test, are_the_same_with_the_line_ends_of_any_system) {
  expect_same(replaced(clean, "\n", "\r\n"), "CR LF");
  expect_same(replaced(clean, "\n", "\r"), "CR");
  expect_same("[node]\r\n" + clean.substr(clean.find("id")), "mixed");
  expect_same(clean.substr(0, clean.size() - 1), "no last end");
  expect_same(replaced(clean, "\n", " \t\n"), "blanks at the ends");
  expect_same(clean + "\x1a", "Ctrl-Z");
}

TEST(saved_files_test, are_the_same_in_the_encodings_of_windows) {
  expect_same("\ufeff" + clean, "mark of UTF-8");
  expect_same(utf16(clean, false), "UTF-16 of Notepad");
  expect_same(utf16(replaced(clean, "\n", "\r\n"), true), "UTF-16, high first");
  expect_same("; \xc5\xe4\xd6\xc3\n" + clean, "a comment in GBK");
}

TEST(saved_files_test, are_the_same_with_other_signs) {
  expect_same(replaced(clean, ";", "#"), "comments with #");
  expect_same(replaced(clean, " = ", "="), "no blanks");
  expect_same(replaced(clean, " = ", "\t=\t"), "tabs");
  expect_same(replaced(clean, " = ", "\u00a0=\u00a0"), "from a web page");
  expect_same(replaced(clean, " = ", ": "), "as in YAML");
  expect_same(replaced(clean, "\"", ""), "no quotes");
  expect_same(replaced(clean, "\"", "'"), "single quotes");
  expect_same(replaced(replaced(clean, "\"/", "\u201c/"), "u\"", "u\u201d"),
              "quotes of a text processor");
  expect_same(replaced(clean, "\n", " # why\n"), "comments behind values");
}

TEST(saved_files_test, are_the_same_with_other_spellings_of_values) {
  for (auto truth : {"True", "TRUE", "yes", "ON", "\"true\"", "'On'", "1"})
    expect_same(replaced(clean, "true", truth), truth);
  for (auto time : {"3m", "3 min", "180s", "\"3m\"", "3 minutes", "180000ms"})
    expect_same(replaced(clean, "3min", time), time);
  for (auto size : {"2G", "2 GiB", "2gb", "2048M", "\"2G\"", "\"2147483648\""})
    expect_same(replaced(clean, "2147483648", size), size);
  expect_same(replaced(clean, "= 7", "= \"7\""), "a number in quotes");
  expect_same(replaced(clean, "debug", "DEBUG"), "a choice in capitals");
}

TEST(saved_files_test, are_the_same_where_they_nest) {
  expect_same("log { level = \"debug\", format = \"text\" }\n"
                + replaced(clean, "[log]\nlevel = \"debug\"\n", ""),
              "in brackets");
}
