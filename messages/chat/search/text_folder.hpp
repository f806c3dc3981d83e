#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

/// Maps texts that look the same to the same bytes. Pure.
/// A change of these rules needs a new `index_format`.
namespace jindou::search {

/// Returns the size in bytes of the white space character with which `text`
/// begins, or 0. Control characters and invalid UTF-8 count as white space.
/// Shape: `text` is not empty.
std::size_t space_size(std::string_view text);

/// Returns the version of the Unicode tables that `text_folder` uses.
std::string_view unicode_version();

/// What happens to the accents that `unaccented` knows.
enum class accents : std::uint8_t { kept, dropped };

/// Normalizes a text cluster by cluster. A cluster is one character with the
/// accents, vowel signs and invisible characters after it. The caller thus
/// knows from which bytes each part of the result comes.
class text_folder {
public:
  explicit text_folder(std::string_view text, accents mode = accents::kept);

  bool done() const {
    return at_ == text_.size();
  }

  /// Appends the next cluster to `folded`, which can also stay as it is.
  /// Shape: `done` is false.
  void next();

  /// Returns where the next cluster begins in the text.
  std::size_t position() const {
    return at_;
  }

  std::string folded;
  /// True if the clusters so far have had an accent.
  bool has_accents = false;

private:
  void append_by_mode(char32_t code);
  void append(char32_t code);

  std::string_view text_;
  accents mode_;
  std::size_t at_ = 0;
  bool in_word_ = false;
};

} // namespace jindou::search
