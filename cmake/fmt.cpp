// Compiles the formatting code of fmt once for all source files that log. See
// precompiled.hpp.
#include <fmt/format.h>

#if FMT_VERSION == 90100
template void fmt::detail::vformat_to(fmt::detail::buffer<char>&,
                                      fmt::string_view, fmt::format_args,
                                      fmt::detail::locale_ref);
#endif
