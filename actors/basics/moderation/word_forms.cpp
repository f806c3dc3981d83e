#include "actors/basics/moderation/word_forms.hpp"

#include "messages/chat/search/text_folder.hpp"

#include <algorithm>
#include <cstdint>
#include <utf8proc.h>
#include <utility>

namespace jindou::moderation {

namespace {

enum class glyph_kind : std::uint8_t { space, sign, letter, unspaced };

/// The scripts in which a word does not end at a space. Korean has spaces, but
/// attaches its particles to the word.
constexpr std::pair<utf8proc_int32_t, utf8proc_int32_t> unspaced_scripts[]{
  {0xe00, 0x109f},    // Thai, Lao, Tibetan, Myanmar
  {0x1100, 0x11ff},   // Korean letters
  {0x1780, 0x17ff},   // Khmer
  {0x2e80, 0x9fff},   // Japanese, Chinese
  {0xac00, 0xd7ff},   // Korean syllables
  {0xf900, 0xfaff},   // Chinese variants
  {0x20000, 0x3ffff}, // rare Chinese
};

/// Shape: `cluster` is normalized, and not empty.
glyph_kind kind_of_cluster(std::string_view cluster) {
  utf8proc_int32_t code = 0;
  utf8proc_iterate(reinterpret_cast<const utf8proc_uint8_t*>(cluster.data()),
                   std::ssize(cluster), &code);
  const auto category = utf8proc_category(code);
  if (category == UTF8PROC_CATEGORY_SO || category == UTF8PROC_CATEGORY_CN)
    return glyph_kind::unspaced; // An unassigned character can be a new emoji.
  if (category > UTF8PROC_CATEGORY_NO)
    return glyph_kind::sign;
  const auto has_code
    = [code](const auto& x) { return x.first <= code && code <= x.second; };
  return code >= unspaced_scripts[0].first
             && std::ranges::any_of(unspaced_scripts, has_code)
           ? glyph_kind::unspaced
           : glyph_kind::letter;
}

class word_form_writer {
public:
  void add(glyph_kind kind, std::string_view cluster) {
    using enum glyph_kind;
    mark_border_before(kind);
    if (kind == letter || kind == unspaced) {
      add_to_both(cluster);
    } else {
      if (last_ == letter || last_ == unspaced)
        forms.words += ' ';
      if (kind == sign || last_ != space)
        forms.literal += cluster;
    }
    forms.has_signs = forms.has_signs || kind == sign;
    last_ = kind;
  }

  word_forms forms;

private:
  void mark_border_before(glyph_kind kind) {
    using enum glyph_kind;
    if (last_ == letter && kind != letter)
      add_to_both({&word_end, 1});
    if (last_ == sign && kind != letter)
      forms.literal += word_end;
    if (last_ != letter && kind == letter)
      add_to_both({&word_start, 1});
    if (last_ != letter && kind == sign)
      forms.literal += word_start;
  }

  void add_to_both(std::string_view x) {
    forms.words += x;
    forms.literal += x;
  }

  glyph_kind last_ = glyph_kind::space;
};

} // namespace

word_forms word_forms_of(std::string_view text) {
  word_form_writer to;
  for (search::text_folder in{text}; !in.done(); in.folded.clear()) {
    const auto is_space = search::space_size(text.substr(in.position())) != 0;
    in.next();
    // The folder puts a space before a word, also after a digit.
    std::erase(in.folded, ' ');
    if (is_space)
      to.add(glyph_kind::space, " ");
    else if (!in.folded.empty())
      to.add(kind_of_cluster(in.folded), in.folded);
  }
  to.add(glyph_kind::space, " ");
  for (auto* form : {&to.forms.words, &to.forms.literal})
    if (form->ends_with(' '))
      form->pop_back();
  return std::move(to.forms);
}

} // namespace jindou::moderation
