#include "messages/chat/search/search_text.hpp"

#include "messages/chat/search/text_folder.hpp"
#include "messages/wire/json/json_reader.hpp"
#include "messages/wire/json/json_text.hpp"

#include <algorithm>
#include <cstring>
#include <utility>

namespace jindou::search {

namespace {

/// Unlike `string_view::find`, this takes linear time for every input.
std::size_t find_term(std::string_view text, std::string_view term,
                      std::size_t from = 0) {
  if (text.size() < from + term.size())
    return std::string_view::npos;
  const auto* at = static_cast<const char*>(
    ::memmem(text.data() + from, text.size() - from, term.data(), term.size()));
  return at == nullptr ? std::string_view::npos
                       : static_cast<std::size_t>(at - text.data());
}

bool continues_character(char c) {
  return (static_cast<unsigned char>(c) & 0xc0U) == 0x80;
}

std::size_t chars_back(std::string_view text, std::size_t at, std::size_t n) {
  while (at > 0 && n > 0)
    n -= continues_character(text[--at]) ? 0U : 1U;
  return at;
}

std::size_t chars_on(std::string_view text, std::size_t at, std::size_t n) {
  for (; at < text.size(); ++at)
    if (!continues_character(text[at]) && n-- == 0)
      break;
  return at;
}

/// Returns 1 if a term begins with the space before a word, which is no hit.
std::size_t leading_space(std::string_view term) {
  return term.front() == ' ' ? 1 : 0;
}

std::size_t first_hit(std::string_view plain,
                      std::span<const std::string> terms) {
  auto res = std::string_view::npos;
  for (const auto& term : terms)
    if (const auto at = find_term(plain, term); at != std::string_view::npos)
      res = std::min(res, at + leading_space(term));
  return res;
}

/// Where a cluster begins, in the original text and in the normalized one.
struct cluster_start {
  std::size_t text = 0;
  std::size_t plain = 0;
};

/// Lists the clusters that a fragment can have from the normalized byte `first`
/// on. The last element is their end.
std::vector<cluster_start> clusters_from(std::string_view text, accents mode,
                                         std::size_t first) {
  text_folder in{text, mode};
  std::vector<cluster_start> res(1);
  for (; in.folded.size() <= first; in.next())
    res.front() = {in.position(), in.folded.size()};
  res.push_back({in.position(), in.folded.size()});
  while (!in.done() && res.size() <= fragment_chars) {
    in.next();
    res.push_back({in.position(), in.folded.size()});
  }
  return res;
}

text_folder fold_whole(std::string_view text, accents mode) {
  text_folder res{text, mode};
  while (!res.done())
    res.next();
  return res;
}

/// Sets `to` to 1 for each byte of `text` whose cluster has a part of a term.
/// It skips occurrences that are too late for the fragment, because a long text
/// can have millions of them. `plain` is the text, folded with `mode`.
void mark_terms(std::string_view text, std::string_view plain, accents mode,
                std::span<const std::string> terms, std::string& to) {
  const auto first = first_hit(plain, terms);
  if (first == std::string_view::npos)
    return;
  const auto starts = clusters_from(text, mode, first);
  auto text_at = [&](auto i) {
    return to.begin() + (i == starts.end() ? starts.back() : *i).text;
  };
  for (const auto& term : terms)
    for (auto at = find_term(plain, term, first - std::min(first, 1UL));
         at < starts.back().plain;
         at = find_term(plain, term, at + term.size())) {
      const auto begin = std::ranges::upper_bound(
        starts, at + leading_space(term), {}, &cluster_start::plain);
      const auto end = std::ranges::lower_bound(starts, at + term.size(), {},
                                                &cluster_start::plain);
      std::fill(text_at(begin - 1), text_at(end), '\1');
    }
}

std::string marked_bytes(std::string_view text,
                         std::span<const std::string> terms) {
  std::string res(text.size(), '\0');
  if (terms.empty())
    return res;
  for (const auto mode : {accents::kept, accents::dropped}) {
    const auto plain = fold_whole(text, mode);
    mark_terms(text, plain.folded, mode, terms, res);
    if (!plain.has_accents)
      break;
  }
  return res;
}

void append_html(std::string& to, char c) {
  constexpr std::string_view special = "&<>\"'";
  constexpr std::string_view entities[]{"&amp;", "&lt;", "&gt;", "&#34;",
                                        "&#39;"};
  if (auto i = special.find(c); i != std::string_view::npos)
    to += entities[i];
  else
    to += c;
}

} // namespace

std::string normalized(std::string_view text) {
  return fold_whole(text, accents::kept).folded;
}

std::string searchable(std::string_view text) {
  auto exact = fold_whole(text, accents::kept);
  if (exact.has_accents)
    exact.folded.append("\3").append(fold_whole(text, accents::dropped).folded);
  return std::move(exact.folded);
}

std::vector<std::string_view> words_of(std::string_view keyword) {
  std::vector<std::string_view> res;
  for (std::size_t begin = 0, at = 0; at <= keyword.size();) {
    const auto space = at < keyword.size() ? space_size(keyword.substr(at)) : 1;
    if (space != 0 && at > begin)
      res.push_back(keyword.substr(begin, at - begin));
    at += space != 0 ? space
                     : std::max(wire::utf8_size(keyword.substr(at)), 1UL);
    begin = space != 0 ? at : begin;
  }
  return res;
}

std::vector<std::string> terms_of(std::string_view keyword) {
  std::vector<std::string> res;
  for (const auto word : words_of(keyword))
    if (auto term = normalized(word); !term.empty() && term != " ")
      res.push_back(std::move(term));
  return res;
}

bool has_terms(std::string_view text, std::span<const std::string> terms) {
  for (const auto& x : terms)
    if (find_term(text, x) == std::string_view::npos)
      return false;
  return !terms.empty();
}

std::string highlighted(std::string_view text,
                        std::span<const std::string> terms) {
  constexpr std::string_view ellipsis = "\xe2\x80\xa6";
  auto marks = marked_bytes(text, terms);
  std::size_t begin = 0;
  auto end = text.size();
  if (auto first = marks.find('\1'); first != std::string::npos) {
    end = chars_on(text, chars_back(text, first, fragment_chars / 4),
                   fragment_chars);
    begin = chars_back(text, end, fragment_chars);
  }
  std::string res{begin > 0 ? ellipsis : ""};
  char open = 0;
  for (auto at = begin; at < end; open = marks[at++]) {
    if (marks[at] != open)
      res += open != 0 ? "</mark>" : "<mark>";
    append_html(res, text[at]);
  }
  res += open != 0 ? "</mark>" : "";
  return res.append(end < text.size() ? ellipsis : "");
}

} // namespace jindou::search
