#pragma once

#include <cstddef>
#include <cstdint>
#include <iosfwd>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// Reads the files in which operators store secrets and tokens.
namespace jindou {

/// Says why a line is probably not the secret that its author meant.
enum class secret_problem : std::uint8_t {
  none,
  comment,
  public_key,
  utf16,
  quoted,
  assignment,
};

/// One line of such a file that is not empty.
struct secret_line {
  /// Counted from 1.
  std::size_t number = 0;
  /// The line without white space at its end, and without the prefix
  /// "literal:". Leading blanks remain, because they count in a webhook secret.
  std::string secret;
  secret_problem problem = secret_problem::none;

  /// Returns the secret without leading blanks.
  std::string trimmed() const;

  /// Names the problem and its solution. It never quotes the line.
  std::string problem_text() const;
};

/// Splits the content of a file. It accepts the encodings of `decoded_text`.
std::vector<secret_line> secret_lines(std::string_view content);

/// Reads a file with one secret, which is its first line that is not empty.
std::optional<secret_line> first_secret_line(std::istream& in);

/// Returns the line from which `secret_lines` reads `secret`.
std::string line_for_secret(const std::string& secret);

} // namespace jindou
