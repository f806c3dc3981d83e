#include "apps/node/start/demo_secrets.hpp"

#include "configs/src/defaults/public_defaults.hpp"
#include "messages/basics/try.hpp"

#include <filesystem>
#include <system_error>

namespace jindou::app {

secret_file demo_secret_file(const option_values& x) {
  return {"demo secret", secret_dir_of(x) + "/demo.secret"};
}

result<std::string, start_error> prepare_demo_secrets(const option_values& x) {
  std::error_code unreadable;
  if (configs::creates_jwt_secret(x)
      && !std::filesystem::exists(x.jwt.secret_file, unreadable))
    TRY(secret_of({"JWT secret", x.jwt.secret_file}));
  if (!x.demo.signer_on)
    return std::string{};
  return secret_of(demo_secret_file(x));
}

} // namespace jindou::app
