#pragma once

#include <string>
#include <string_view>

/// Only the source of this header knows the folders, so that the compiler cache
/// can give all checkouts the same objects of the tests.
namespace jindou::test {

/// Returns the absolute path of a file of the source tree.
std::string in_source(std::string_view path = "");

/// Returns the absolute path of a file that the build has made.
std::string in_build(std::string_view path);

} // namespace jindou::test
