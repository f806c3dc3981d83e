#include "actors/basics/net/pem_blocks.hpp"

#include "actors/basics/net/trimmed.hpp"
#include "messages/wire/base64.hpp"

#include <algorithm>

namespace jindou::actors {

namespace {

/// Joins the lines that are no comments.
std::string joined_pem_lines(std::string_view text) {
  std::string res;
  while (!text.empty()) {
    const auto end = std::min(text.find_first_of("\r\n"), text.size());
    if (const auto line = trimmed(text.substr(0, end)); !line.starts_with('#'))
      res += line;
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return res;
}

/// Returns "" if the text is not base64.
std::string pem_content(std::string_view text) {
  std::string base64;
  for (std::size_t i = 0; i < text.size(); ++i)
    if (text[i] == '\\')
      ++i;
    else if (text[i] != ' ')
      base64 += text[i];
  return wire::base64_decode(base64).value_or("");
}

/// Removes the text up to the end of the next `mark`, and returns what was
/// before the mark. Returns "" if there is no such mark.
std::string_view take_until(std::string_view& text, std::string_view mark) {
  const auto at = text.find(mark);
  const auto res = at == std::string_view::npos ? "" : text.substr(0, at);
  text.remove_prefix(at == std::string_view::npos ? text.size()
                                                  : at + mark.size());
  return res;
}

} // namespace

std::vector<pem_block> pem_blocks(std::string_view text) {
  const auto joined = joined_pem_lines(text);
  std::vector<pem_block> res;
  for (std::string_view rest = joined;
       rest.find(pem_begin) != std::string_view::npos;) {
    take_until(rest, pem_begin);
    const std::string label{take_until(rest, "-----")};
    res.push_back({label, pem_content(take_until(rest, "-----END "))});
  }
  return res;
}

} // namespace jindou::actors
