#include "messages/moderation/word_list.hpp"

#include "messages/basics/text_encoding.hpp"
#include "messages/moderation/word_lines.hpp"

#include <algorithm>
#include <utility>

namespace jindou::moderation {

result<word_list, std::string> word_list::parse(std::string_view content,
                                                word_rule rule) {
  if (content.size() > file_bytes_max(rule))
    return "the file has more than "
           + std::to_string(file_bytes_max(rule) >> 20U) + " MiB";
  const auto text = as_utf8(content);
  const auto is_whole = rule == word_rule::whole_words;
  auto found = is_whole ? read_word_lines(text) : read_plain_lines(text);
  if (!found)
    return found.error();
  if (found->all.size() > keywords_max(rule))
    return "the file has more than " + std::to_string(keywords_max(rule))
           + " keywords";
  auto& warnings = found->warnings;
  if (const auto more = found->warning_count - warnings.size(); more != 0)
    warnings.push_back("further unclear lines: " + std::to_string(more));
  if (std::ranges::all_of(found->all, &word_entry::is_exception))
    warnings.emplace_back("the file has no keywords, so no word is forbidden");
  return word_list{is_whole ? matcher{whole_words{found->all}}
                            : matcher{word_beginnings{found->all}},
                   std::move(warnings)};
}

word_list::word_list(matcher keywords, std::vector<std::string> warnings)
    : keywords_(std::move(keywords)), warnings_(std::move(warnings)) {
  // nop
}

std::uint32_t word_list::line_for(std::string_view text) const {
  return std::visit([text](const auto& x) { return x.line_for(text); },
                    keywords_);
}

std::size_t word_list::size() const {
  return std::visit([](const auto& x) { return x.size(); }, keywords_);
}

word_rule word_list::rule() const {
  return std::holds_alternative<whole_words>(keywords_) ? word_rule::whole_words
                                                        : word_rule::beginnings;
}

} // namespace jindou::moderation
