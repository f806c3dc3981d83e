#include "actors/basics/moderation/word_list.hpp"

#include "actors/basics/moderation/word_lines.hpp"
#include "messages/basics/try.hpp"
#include "messages/system/files.hpp"

#include <algorithm>
#include <utility>

namespace jindou::moderation {

result<word_list, std::string> word_list::parse(std::string_view content) {
  if (content.size() > file_bytes_max)
    return "the file has more than " + std::to_string(file_bytes_max >> 20U)
           + " MiB";
  const auto text = decoded_text(content);
  TRY(found, read_word_lines(text));
  if (found.all.size() > keywords_max)
    return "the file has more than " + std::to_string(keywords_max)
           + " keywords";
  auto& warnings = found.warnings;
  if (const auto more = found.warning_count - warnings.size(); more != 0)
    warnings.push_back("further unclear lines: " + std::to_string(more));
  if (std::ranges::all_of(found.all, &word_entry::is_exception))
    warnings.emplace_back("the file has no keywords, so no word is forbidden");
  return word_list{whole_words{found.all}, std::move(warnings)};
}

word_list::word_list(whole_words keywords, std::vector<std::string> warnings)
    : keywords_(std::move(keywords)), warnings_(std::move(warnings)) {
  // nop
}

std::uint32_t word_list::line_for(std::string_view text) const {
  return keywords_.line_for(text);
}

std::size_t word_list::size() const {
  return keywords_.size();
}

} // namespace jindou::moderation
