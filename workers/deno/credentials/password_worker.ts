// The entry of the thread that hashes and checks passwords, one after the other.

import bcrypt from "bcryptjs";
import { expose } from "comlink";
import { isRightPassword } from "./stored_password.ts";

const PASSWORD_WORK = { hash: bcrypt.hashSync, compare: isRightPassword };
export type PasswordWork = typeof PASSWORD_WORK;

expose(PASSWORD_WORK);
