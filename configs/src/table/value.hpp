#pragma once

#include "configs/src/input/ini_reader.hpp"
#include "configs/src/table/option_table.hpp"

#include <string>
#include <string_view>

namespace jindou::configs {

/// Puts the value of a file into its member; refuses what is none of its type
/// and what lies outside the bounds.
result<void, config_error> assign(const option& x, const ini_value& value,
                                  option_values& target);

/// Puts the text of `--section.name=text` into its member.
result<void, config_error> assign_text(const option& x, std::string_view text,
                                       option_values& target);

/// Renders the value that `source` has for `x`, as a file writes it.
std::string render(const option& x, const option_values& source);

/// The same for logs and shells: of a URL the host alone, since passwords and
/// tokens stand around it, and nothing of a secret.
std::string render_in_public(const option& x, const option_values& source);

/// The same for `--dump-config`, with `<hidden>` in place of each secret. The
/// secrets of a URL are its user, password, query and fragment, and each part
/// of its path that looks like a token. `assign` rejects such a text.
std::string render_without_secrets(const option& x,
                                   const option_values& source);

/// True if the whole value of the option is a secret.
bool is_secret(const option& x);

/// Renders type, unit and bounds: `integer from 1 to 64, threads`.
std::string render_bounds(const option& x);

} // namespace jindou::configs
